package org.chancery.engine.model;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;

/** Validates the encoding of text resources and parses {@code .properties} files. */
public final class TextResourceParser {

    /** Thrown if a properties file cannot be parsed. */
    public static final class MalformedPropertiesException extends Exception {
        private final int line;

        private MalformedPropertiesException(int line, Throwable cause) {
            super("line " + line + ": " + cause.getMessage(), cause);
            this.line = line;
        }
    }

    private TextResourceParser() {}

    /** Returns the findings for a message bundle. */
    static List<Finding> check(String name, byte[] content) {
        try {
            return parseProperties(new String(content, StandardCharsets.UTF_8)).entrySet().stream()
                    .filter(text -> hasUnpairedSurrogate(text.getKey() + '\n' + text.getValue()))
                    .map(text -> new Finding(name, text.getKey(), "model.text-characters", Map.of()))
                    .toList();
        } catch (MalformedPropertiesException e) {
            return List.of(new Finding(name, "", "model.texts", Map.of("line", e.line)));
        }
    }

    /** Requires UTF-8, because pages read every deployed file as UTF-8 regardless of its declared encoding. */
    static Optional<Finding> checkEncoding(String name, byte[] content) {
        try {
            StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(content));
            return Optional.empty();
        } catch (CharacterCodingException e) {
            return Optional.of(new Finding(name, "", "model.encoding", Map.of()));
        }
    }

    /** Parses text in the Java properties format. */
    public static Map<String, String> parseProperties(String file) throws MalformedPropertiesException {
        try {
            return load(file);
        } catch (IllegalArgumentException e) {
            throw new MalformedPropertiesException(firstBadLine(file), e);
        }
    }

    private static Map<String, String> load(String file) {
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(file));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read from a string", e);
        }
        Map<String, String> texts = new HashMap<>();
        properties.forEach((key, value) -> texts.put(key.toString(), value.toString()));
        return texts;
    }

    /** Finds the failing line by binary search, because the parser does not report it. */
    private static int firstBadLine(String file) {
        List<String> lines = file.lines().toList();
        int good = 0;
        int bad = lines.size();
        while (bad - good > 1) {
            int middle = (good + bad) / 2;
            if (isReadable(String.join("\n", lines.subList(0, middle)))) {
                good = middle;
            } else {
                bad = middle;
            }
        }
        return bad;
    }

    private static boolean isReadable(String file) {
        try {
            load(file);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static boolean hasUnpairedSurrogate(String text) {
        return text.codePoints().anyMatch(c -> c >= Character.MIN_SURROGATE && c <= Character.MAX_SURROGATE);
    }
}
