package dev.quorate.adapter.remote.ssh;

import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.job.JobLocal;
import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Passphrases and passwords. Each is asked for once, even if several hosts need it at the same time, and is kept in memory
 * until the program ends.
 */
final class Secrets {

    static final int TRIES = 3;

    private final SshQuestions questions;
    private final Map<String, char[]> opened = new ConcurrentHashMap<>();
    private final JobLocal<ReentrantLock> asking = new JobLocal<>(ReentrantLock::new);

    Secrets(SshQuestions questions) {
        this.questions = questions;
    }

    /** Something a secret can open. */
    @FunctionalInterface
    interface Lock {
        /** Whether the secret is right. */
        boolean opensWith(char[] secret) throws IOException, InterruptedException;

        /** The same for a secret that the operator has just typed. */
        default boolean opensWithTyped(char[] secret) throws IOException, InterruptedException {
            return opensWith(secret);
        }

        /** Whether to ask the operator; called when it is this lock's turn. */
        default boolean asks() {
            return true;
        }
    }

    boolean person() {
        return questions.person();
    }

    Optional<char[]> known(String purpose) {
        return Optional.ofNullable(opened.get(purpose));
    }

    void remember(String purpose, char[] secret) {
        opened.put(purpose, secret);
    }

    /** Reserves the operator for the calling thread, and hides what is typed, until the result is closed. */
    SshQuestions.Unseen reserve() throws InterruptedException {
        ReentrantLock lock = asking.get();
        lock.lockInterruptibly();
        boolean hidden = false;
        try {
            SshQuestions.Unseen unseen = questions.unseen();
            hidden = true;
            return () -> {
                try {
                    unseen.close();
                } finally {
                    lock.unlock();
                }
            };
        } finally {
            if (!hidden) {
                lock.unlock();
            }
        }
    }

    /** @param tries how often it was typed before */
    char[] typed(String prompt, int tries) {
        return questions.secret(tries == 0 ? prompt : "Incorrect, try again. " + prompt);
    }

    boolean agrees(String question) throws InterruptedException {
        asking.get().lockInterruptibly();
        try {
            return questions.agrees(question);
        } finally {
            asking.get().unlock();
        }
    }

    /**
     * Tries the secret that worked before for the same purpose, then asks for it up to three times; an empty line gives up.
     *
     * @param purpose what the secret is for; locks with the same purpose share a secret
     * @return whether a secret was right
     * @throws OperatorException if the operator cancelled
     */
    boolean open(String purpose, String prompt, Lock lock) throws IOException, InterruptedException {
        char[] before = opened.getOrDefault(purpose, new char[0]);
        if (before.length > 0 && lock.opensWith(before)) {
            return true;
        }
        if (!questions.person()) {
            return false;
        }
        asking.get().lockInterruptibly();
        try {
            char[] meanwhile = opened.getOrDefault(purpose, before);
            return (!Arrays.equals(meanwhile, before) && lock.opensWith(meanwhile))
                    || (lock.asks() && ask(purpose, prompt, lock));
        } finally {
            asking.get().unlock();
        }
    }

    /**
     * Hides everything typed until the last attempt: an operator may go on typing while a secret is tried, which can take
     * seconds.
     */
    private boolean ask(String purpose, String prompt, Lock lock) throws IOException, InterruptedException {
        try (SshQuestions.Unseen _ = questions.unseen()) {
            return tried(purpose, prompt, lock);
        }
    }

    private boolean tried(String purpose, String prompt, Lock lock) throws IOException, InterruptedException {
        for (int tries = 0; tries < TRIES; tries++) {
            char[] typed = typed(prompt, tries);
            if (typed.length == 0) {
                return false;
            }
            if (lock.opensWithTyped(typed)) {
                opened.put(purpose, typed);
                return true;
            }
        }
        return false;
    }
}
