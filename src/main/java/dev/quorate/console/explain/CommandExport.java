package dev.quorate.console.explain;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.output.YamlText;
import java.util.function.Consumer;

/** Writes a line for a shell: for etcdctl if that can do the same, else for quorate. */
record CommandExport(InnerCommand inner, Consumer<String> note) {
    /** @throws OperatorException if etcdctl cannot do what the line does */
    String asEtcdctl() throws Exception {
        try {
            BashCommand command = new EtcdctlArguments(inner).build();
            command.secrets().forEach((name, description) -> note.accept("export " + name + " first: " + description));
            return command.line();
        } catch (NoEquivalentException e) {
            throw OperatorException.of(
                    ExitCode.BAD_FEATURE,
                    String.valueOf(e.getMessage()),
                    "to get a script that calls quorate instead, use export-as bash");
        }
    }

    String asScript() throws Exception {
        if (inner.parsed().command().changesSession()) {
            throw OperatorException.of(
                    ExitCode.BAD_FEATURE,
                    inner.parsed().command().words()
                            + " changes the console session, so it cannot be exported to a bash script",
                    "run it in the console, then export the commands that depend on it");
        }
        try {
            return new EtcdctlArguments(inner).build().script();
        } catch (NoEquivalentException e) {
            note.accept(e.getMessage() + ", so the script calls quorate");
            return new QuorateArguments(inner).build().script();
        }
    }

    /** Runs the script on the machine of Ansible, which has the certificates. {@code !unsafe} keeps Jinja from evaluating data. */
    String asPlaybook() throws Exception {
        return """
        - hosts: localhost
          gather_facts: false
          tasks:
            - name: %s
              ansible.builtin.shell:
                executable: /bin/bash
                cmd: !unsafe |
        %s\
        """.formatted(
                        YamlText.word(inner.parsed().command().summary()),
                        asScript().indent(10).stripTrailing());
    }
}
