package dev.quorate.kernel.plan;

/** A step that does harm if its target has changed unnoticed. When it runs, it and its gates use nothing that was read before its turn. */
public interface GuardedStep extends Step {}
