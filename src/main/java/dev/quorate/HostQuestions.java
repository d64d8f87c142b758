package dev.quorate;

import dev.quorate.adapter.remote.ssh.SshQuestions;
import dev.quorate.console.run.Questions;
import dev.quorate.kernel.guard.Confirmation;

/** Lets SSH connections to hosts ask the operator. */
record HostQuestions(Questions questions) implements SshQuestions {

    @Override
    public boolean person() {
        return questions.person();
    }

    @Override
    public boolean agrees(String question) {
        return Confirmation.isYes(questions.readLine(question + " (yes/no) "));
    }

    @Override
    public Unseen unseen() {
        return questions.unseen()::close;
    }

    @Override
    public char[] secret(String prompt) {
        return questions.readSecret(prompt);
    }
}
