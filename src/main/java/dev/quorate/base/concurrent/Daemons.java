package dev.quorate.base.concurrent;

import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/** Daemon threads, which do not keep the program alive. */
public final class Daemons {

    private Daemons() {}

    /** Starts {@code task} on its own thread. */
    public static Thread start(String name, Runnable task) {
        return Thread.ofPlatform().name(name).daemon().start(task);
    }

    /**
     * Runs {@code task} repeatedly on one thread, with {@code pause} before each run, until it throws or the result is shut
     * down.
     */
    public static ExecutorService every(Duration pause, String name, Runnable task) {
        ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().name(name).daemon().factory());
        ScheduledFuture<?> _ =
                thread.scheduleWithFixedDelay(task, pause.toMillis(), pause.toMillis(), TimeUnit.MILLISECONDS);
        return thread;
    }

    /** A pool of at most {@code threads} threads. Further tasks wait until one is free. */
    public static ExecutorService atMost(int threads, String name) {
        return Executors.newFixedThreadPool(
                threads, Thread.ofPlatform().name(name + " ", 1).daemon().factory());
    }

    /** Runs each task on a new thread. */
    public static ExecutorService perTask(String name) {
        return Executors.newThreadPerTaskExecutor(
                Thread.ofPlatform().name(name + " ", 1).daemon().factory());
    }
}
