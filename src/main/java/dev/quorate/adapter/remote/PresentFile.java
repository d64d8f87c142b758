package dev.quorate.adapter.remote;

/** A small file that exists on a host, with its content. */
public record PresentFile(FileFacts facts, byte[] content) {}
