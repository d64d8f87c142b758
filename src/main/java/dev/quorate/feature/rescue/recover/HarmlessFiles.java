package dev.quorate.feature.rescue.recover;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.adapter.etcd.KnownLogLine;
import dev.quorate.cluster.log.LogLine;
import dev.quorate.kernel.command.Secrecy;
import dev.quorate.session.audit.HarmlessOptions;
import dev.quorate.session.audit.HarmlessText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reduces a member's log and configuration to what is known to be harmless. Every line keeps its number, and {@code ***} marks what was left out. */
record HarmlessFiles(HarmlessText words) {

    private static final ObjectMapper JSON = new ObjectMapper();

    /** The fields of etcd's log whose texts stay. The others have requests, keys, variables and command lines. */
    private static final Pattern LOG_FIELD = Pattern.compile(
            "level|ts|logger|msg|error|panic|name|from|to|took|status|reason|alarm|signal|rtt|variable-name"
                    + "|(.*[- _])?(id|urls?|dir|path|file|version|address|addr|size|duration|interval|timeout|state|type|cluster|time|mode|retention)");

    /** Lines of etcd 3.4 and of the console format, of raft, and of systemd. */
    private static final Pattern OWN_LINE =
            Pattern.compile("^\\S+ \\S+ [A-Z] \\| |^\\S+\t[a-z]+\t|^raft\\d|^goroutine \\d+ "
                    + "|^(Start|Stopp)(ing|ed) |^Failed to start |^\\S+\\.service: ");

    private static final Pattern FRAME = Pattern.compile(
            "\\s*[\\w./@+-]+\\.(go|s):\\d+( \\+0x\\p{XDigit}+)?"
                    + "|(created by )?(go\\.etcd\\.io/|go\\.uber\\.org/|google\\.golang\\.org/|runtime\\.|main\\.)[\\w./%*()-]+(\\([0-9a-fx{}?,. ]*\\))?");

    private static final Pattern SECTION =
            Pattern.compile("\\s*(\\[(Unit|Service|Install|Container)]|[a-z][a-zA-Z-]*:)\\s*");

    /** The directives of a unit, and the fields of a pod, that have names, paths or quantities. */
    private static final Pattern DIRECTIVE = Pattern.compile(
            "After|Before|Wants|Requires|RequiresMountsFor|Conflicts|PartOf|WantedBy|Alias"
                    + "|Type|User|Group|WorkingDirectory|EnvironmentFile|Restart(Sec)?|StartLimit\\w+|Timeout\\w*Sec|Limit[A-Z]+|Kill(Mode|Signal)"
                    + "|Nice|OOMScoreAdjust|IOScheduling\\w+|Memory(Max|High|Limit)|CPU(Quota|Weight)|TasksMax|UMask|Protect[A-Z]\\w+|Private[A-Z]\\w+"
                    + "|NoNewPrivileges|Read(Write|Only)Paths|StateDirectory|Image|Volume|Network|PublishPort"
                    + "|apiVersion|kind|namespace|image|hostNetwork|mountPath|priorityClassName|cpu|memory|port|scheme|\\w+(Seconds|Threshold)");

    private static final Pattern ASSIGNMENT = Pattern.compile("(\\s*(?:- |export )?)([\\w.-]+)(\\s*=\\s*|: +)(.*)");

    /** A flag or a variable of etcd, within a command or a list. */
    private static final Pattern OPTION =
            Pattern.compile("(?<![\\w-])(--[a-z][a-z0-9-]*|ETCD_[A-Z0-9_]+)(?:(=| +(?![-\\\\]))[\"']?([^\\s\"']*))?");

    String log(List<String> lines) {
        return lines.stream().map(this::logLine).collect(Collectors.joining("\n"));
    }

    /** Other programs of the unit write to the same log, so a line that is neither etcd's nor an error is left out. */
    private String logLine(String line) {
        if (line.startsWith("{")) {
            return structured(line);
        }
        if (FRAME.matcher(line).matches()) {
            return line;
        }
        boolean wanted = line.isBlank()
                || OWN_LINE.matcher(line).find()
                || KnownLogLine.in(line).isPresent()
                || LogLine.of(line).level() != LogLine.Level.OTHER;
        return wanted
                ? words.of(line.replaceFirst("(request|request header) \".*\" (with result|took)", "$1 *** $2"))
                : Secrecy.HIDDEN;
    }

    private String structured(String line) {
        try {
            JsonNode fields = JSON.readTree(line);
            if (!fields.has("level") || !fields.has("ts") || !fields.has("msg")) {
                return Secrecy.HIDDEN;
            }
            ObjectNode kept = JSON.createObjectNode();
            fields.properties()
                    .forEach(field ->
                            kept.set(words.ofIdentifier(field.getKey()), field(field.getKey(), field.getValue())));
            return kept.toString();
        } catch (JsonProcessingException _) {
            return Secrecy.HIDDEN;
        }
    }

    private JsonNode field(String name, JsonNode value) {
        if (value.isNumber() || value.isBoolean() || value.isNull()) {
            return value;
        }
        if (value.isArray()) {
            return JSON.createArrayNode()
                    .addAll(value.valueStream().map(item -> field(name, item)).toList());
        }
        String text = Secrecy.HIDDEN;
        if (name.equals("caller") || name.equals("stacktrace")) {
            text = value.asText()
                    .lines()
                    .map(line -> FRAME.matcher(line).matches() ? line : Secrecy.HIDDEN)
                    .collect(Collectors.joining("\n"));
        } else if (LOG_FIELD.matcher(name).matches()) {
            text = words.of(value.asText(Secrecy.HIDDEN));
        }
        return JSON.getNodeFactory().textNode(text);
    }

    /** For a unit, an environment file, etcd's YAML or a pod. It goes line by line, because a file that etcd refuses may not parse. */
    String configuration(String text) {
        List<String> kept = new ArrayList<>();
        boolean continued = false;
        boolean foreign = false;
        for (String whole : text.lines().toList()) {
            String line = whole.replaceFirst("^\\s*;.*|(^|\\s)#.*", "");
            if (!continued) {
                foreign = line.matches("\\s*Exec(?!Start\\s*=)\\w+\\s*=.*");
            }
            if (line.isBlank()) {
                kept.add(whole.isBlank() ? "" : "# " + Secrecy.HIDDEN);
            } else {
                kept.add(continued ? "    " + (foreign ? Secrecy.HIDDEN : options(line)) : setting(line));
                continued = line.stripTrailing().endsWith("\\");
            }
        }
        return String.join("\n", kept);
    }

    private String setting(String line) {
        if (SECTION.matcher(line).matches()) {
            return words.of(line);
        }
        Matcher setting = ASSIGNMENT.matcher(line);
        if (!setting.matches() || setting.group(2).startsWith("-")) {
            return line.matches("\\s*(- +)?[\"']?--[a-z].*") ? "    " + options(line) : Secrecy.HIDDEN;
        }
        String name = setting.group(2);
        String value = setting.group(4).strip();
        boolean item = setting.group(1).contains("-");
        return setting.group(1)
                + words.ofIdentifier(name)
                + setting.group(3)
                + (item && name.equals("name") ? words.ofIdentifier(value) : value(name, value));
    }

    private String value(String name, String value) {
        if (name.equals("ExecStart")) {
            String program = value.split("\\s", 2)[0];
            return (program.matches("[-+@!]*/[\\w./-]+") ? program : words.of(program))
                    + (program.equals(value) ? "" : " " + options(value));
        }
        if (name.equals("Environment") || name.equals("Exec")) {
            return options(value);
        }
        if (DIRECTIVE.matcher(name).matches()) {
            return HarmlessText.isName(value) ? value : Secrecy.HIDDEN;
        }
        return HarmlessOptions.value(flag(name), value.replaceFirst("^([\"'])(.*)\\1$", "$2"));
    }

    private String options(String text) {
        String options = OPTION.matcher(text).results().map(this::option).collect(Collectors.joining(" "));
        return options.isEmpty() ? Secrecy.HIDDEN : options;
    }

    private String option(MatchResult option) {
        String name = words.ofIdentifier(option.group(1));
        return option.group(2) == null
                ? name
                : name + "=" + HarmlessOptions.value(flag(option.group(1)), option.group(3));
    }

    private static String flag(String name) {
        return name.startsWith("ETCD_")
                ? name.substring("ETCD_".length()).toLowerCase(Locale.ROOT).replace('_', '-')
                : name.replaceFirst("^--", "");
    }
}
