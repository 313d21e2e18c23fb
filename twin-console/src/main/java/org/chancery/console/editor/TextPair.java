package org.chancery.console.editor;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.chancery.engine.ModelFiles;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** The files that hold a process's texts, one per language. Immutable. */
final class TextPair {

    static final TextPair NONE = new TextPair(ModelFiles.of(Map.of()), Map.of());

    private static final List<String> LANGUAGES = List.of("zh_CN", "en");
    private static final Pattern NAME = Pattern.compile("(.+)_(?:zh_CN|en)\\.properties");

    private final ModelFiles files;

    /** File names by language; a file may not exist yet. */
    private final Map<String, String> names;

    private TextPair(ModelFiles files, Map<String, String> names) {
        this.files = files;
        this.names = names;
    }

    /** Returns the set that contains this file, or only the file if its name has no language suffix. */
    static TextPair of(ModelFiles files, String file) {
        Matcher name = NAME.matcher(file);
        return name.matches() ? ofProcess(files, name.group(1)) : new TextPair(files, Map.of("text", file));
    }

    /** Returns the texts of a process that uses the form, or otherwise the first set of texts. */
    static TextPair ofForm(ModelFiles files, String file) {
        String reference = "formRef=\"" + id(files.texts().get(file)) + '"';
        List<String> users = files.ending(".bpmn").values().stream()
                .filter(process -> process.contains(reference))
                .toList();
        return files.texts().keySet().stream()
                .map(NAME::matcher)
                .filter(Matcher::matches)
                .map(name -> name.group(1))
                .min(Comparator.comparing(key -> users.stream().noneMatch(user -> user.contains(" id=\"" + key + '"'))))
                .map(key -> ofProcess(files, key))
                .orElse(NONE);
    }

    private static TextPair ofProcess(ModelFiles files, String key) {
        Map<String, String> names = new LinkedHashMap<>();
        LANGUAGES.forEach(language -> names.put(language, key + "_" + language + ".properties"));
        return new TextPair(files, names);
    }

    private static String id(String form) {
        try {
            return JsonMapper.shared().readTree(form).path("id").asString("");
        } catch (JacksonException unreadable) {
            return ""; // the editor reports the error
        }
    }

    /** Returns each language's key and text pairs, in file order. */
    Map<String, List<List<String>>> all() {
        Map<String, List<List<String>>> all = new LinkedHashMap<>();
        names.forEach((language, file) -> all.put(
                language,
                lines(file).texts().entrySet().stream()
                        .map(text -> List.of(text.getKey(), text.getValue()))
                        .toList()));
        return all;
    }

    /**
     * @param changes texts by language and key
     * @return the content by file name
     */
    Map<String, String> with(Map<String, Map<String, String>> changes) {
        Map<String, String> written = new HashMap<>();
        names.forEach((language, file) ->
                written.put(file, lines(file).with(changes.getOrDefault(language, Map.of()))));
        written.entrySet()
                .removeIf(file -> file.getValue().isEmpty() && !files.texts().containsKey(file.getKey()));
        return written;
    }

    private TextLines lines(String file) {
        return new TextLines(files.texts().getOrDefault(file, ""));
    }
}
