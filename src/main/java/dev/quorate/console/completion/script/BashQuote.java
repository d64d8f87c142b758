package dev.quorate.console.completion.script;

import dev.quorate.kernel.output.Quoting;

/** The kind of quotes at a position of a bash line, and how to write text there so that bash takes it literally. */
enum BashQuote {
    NONE("") {
        @Override
        String one(char character) {
            boolean plain =
                    Character.isLetterOrDigit(character) || character > '~' || "_./:=,@%+-".indexOf(character) >= 0;
            return plain ? String.valueOf(character) : "\\" + character;
        }

        @Override
        int end(String line, int from) {
            return line.length();
        }
    },
    SINGLE("'") {
        @Override
        String one(char character) {
            return character == '\'' ? "'\\''" : String.valueOf(character);
        }

        @Override
        int end(String line, int from) {
            int end = line.indexOf('\'', from);
            return end < 0 ? line.length() : end;
        }
    },
    DOUBLE("\"") {
        // A backslash prevents history expansion of "!" but stays in the text, so "!" is written in single quotes.
        @Override
        String one(char character) {
            return switch (character) {
                case '"', '\\', '$', '`' -> "\\" + character;
                case '!' -> "\"'!'\"";
                default -> String.valueOf(character);
            };
        }
    },
    ANSI("'") {
        @Override
        String one(char character) {
            return switch (character) {
                case '\'', '\\' -> "\\" + character;
                case '!' -> "\\x21";
                default -> String.valueOf(character);
            };
        }

        @Override
        String unseen(String quoted) {
            return quoted.substring("$'".length(), quoted.length() - 1);
        }
    };

    private final String close;

    BashQuote(String close) {
        this.close = close;
    }

    /** The closing quote; empty if there are no quotes. */
    String close() {
        return close;
    }

    /** Writes {@code character}, which is visible. */
    abstract String one(char character);

    /**
     * The position of the closing quote, for a quote that begins before {@code from}. The length of {@code line} if it is
     * not closed.
     */
    int end(String line, int from) {
        int position = from;
        while (position < line.length() && line.charAt(position) != close.charAt(0)) {
            position += line.charAt(position) == '\\' ? 2 : 1;
        }
        return Math.min(position, line.length());
    }

    /** Writes {@code quoted}, a text in {@code $'…'}: closes this quote before it and opens it again after it. */
    String unseen(String quoted) {
        return close + quoted + close;
    }

    /**
     * Writes {@code text} as the continuation of a word. Readline adds the closing quote, unless the text already ends with
     * one.
     */
    String written(String text) {
        StringBuilder written = new StringBuilder();
        text.codePoints().forEach(codePoint -> written.append(one(codePoint)));
        boolean seemsClosed = !close.isEmpty() && written.toString().endsWith(close);
        return written + (seemsClosed ? close : "");
    }

    private String one(int codePoint) {
        String character = Character.toString(codePoint);
        String word = Quoting.of(character);
        if (word.startsWith("$'")) {
            return unseen(word);
        }
        return codePoint <= '~' ? one((char) codePoint) : character;
    }
}
