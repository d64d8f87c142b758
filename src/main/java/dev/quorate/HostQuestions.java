package dev.quorate;

import dev.quorate.adapter.remote.ssh.SshQuestions;
import dev.quorate.console.run.Questions;
import dev.quorate.kernel.guard.Confirmation;
import dev.quorate.session.CommandScope;

/** Lets SSH connections to hosts ask the operator. */
record HostQuestions(Questions questions) implements SshQuestions {

    @Override
    public boolean person() {
        return CommandScope.allowsQuestion() && questions.person();
    }

    @Override
    public boolean agrees(String question) {
        CommandScope.reportQuestion();
        return Confirmation.isYes(questions.readLine(question + " (yes/no) "));
    }

    @Override
    public Unseen unseen() {
        return questions.unseen()::close;
    }

    @Override
    public char[] secret(String prompt) {
        CommandScope.reportQuestion();
        return questions.readSecret(prompt);
    }
}
