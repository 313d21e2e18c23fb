package org.chancery.processes;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.chancery.engine.ModelFiles;

/** The smallest lawful service, for an analyst to begin with. It is made of the element templates, and of no Java. */
public final class Starter {

    /** What a key and an organisation's code look like. */
    private static final String CODE = "[a-z][a-z0-9]{1,19}";

    private static final List<String> ENDINGS = List.of(
            ".bpmn", "-start.form", "-examine.form", "_en.properties", "_zh_CN.properties", "-granted.scenario");

    private Starter() {}

    /**
     * @param key of its process; a {@link #CODE}
     * @param title one line
     * @param office the organisation that decides; a {@link #CODE}
     * @throws IllegalArgumentException if one of them is not
     */
    public static ModelFiles files(String key, String title, String office) {
        if (!key.matches(CODE) || !office.matches(CODE) || title.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException("invalid service key, title or office");
        }
        Map<String, String> files = new HashMap<>();
        for (String ending : ENDINGS) {
            files.put(
                    key + ending,
                    read("starter/starter" + ending)
                            .replace("starter", key)
                            .replace("@PREFIX@", key.toUpperCase(Locale.ROOT))
                            .replace("@OFFICE@", office)
                            .replace("@TITLE@", ending.equals(".bpmn") ? inXml(title) : title.replace("\\", "\\\\")));
        }
        return ModelFiles.of(files);
    }

    private static String inXml(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace("\"", "&quot;");
    }

    private static String read(String resource) {
        try (InputStream in = Starter.class.getResourceAsStream(resource)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
