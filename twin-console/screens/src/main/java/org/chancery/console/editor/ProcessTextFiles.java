package org.chancery.console.editor;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.chancery.engine.api.model.ModelFiles;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** The files that hold a process's texts, one per language. Immutable. */
final class ProcessTextFiles {

    static final ProcessTextFiles NONE = new ProcessTextFiles(ModelFiles.of(Map.of()), Map.of());

    private static final List<String> LANGUAGES = List.of("zh_CN", "en");
    private static final Pattern NAME = Pattern.compile("(.+)_(?:zh_CN|en)\\.properties");

    private final ModelFiles files;

    /** File names by language; a file may not exist yet. */
    private final Map<String, String> fileNames;

    private ProcessTextFiles(ModelFiles files, Map<String, String> fileNames) {
        this.files = files;
        this.fileNames = fileNames;
    }

    /** Returns the set that contains this file, or only the file if its name has no language suffix. */
    static ProcessTextFiles of(ModelFiles files, String file) {
        Matcher name = NAME.matcher(file);
        return name.matches() ? ofProcess(files, name.group(1)) : new ProcessTextFiles(files, Map.of("text", file));
    }

    /**
     * Returns the texts of a process that uses the form, or otherwise the first set of texts. A declaration uses those of
     * the pack's main process.
     */
    static ProcessTextFiles ofForm(ModelFiles files, String file) {
        if (ModelFiles.isDeclaration(file) && files.manifest().isPresent()) {
            return ofProcess(files, files.manifest().get().process());
        }
        String reference = "formRef=\"" + formId(files.texts().get(file)) + '"';
        List<String> users = files.filterBySuffix(".bpmn").values().stream()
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

    private static ProcessTextFiles ofProcess(ModelFiles files, String key) {
        Map<String, String> fileNames = new LinkedHashMap<>();
        LANGUAGES.forEach(language -> fileNames.put(language, key + "_" + language + ".properties"));
        return new ProcessTextFiles(files, fileNames);
    }

    private static String formId(String form) {
        try {
            return JsonMapper.shared().readTree(form).path("id").asString("");
        } catch (JacksonException unreadable) {
            return ""; // the editor reports the error
        }
    }

    /** Returns each language's key and text pairs, in file order. */
    Map<String, List<List<String>>> entriesByLanguage() {
        Map<String, List<List<String>>> all = new LinkedHashMap<>();
        fileNames.forEach((language, file) -> all.put(
                language,
                document(file).texts().entrySet().stream()
                        .map(text -> List.of(text.getKey(), text.getValue()))
                        .toList()));
        return all;
    }

    /**
     * @param changes texts by language and key
     * @return the content by file name
     */
    Map<String, String> apply(Map<String, Map<String, String>> changes) {
        Map<String, String> updated = new HashMap<>();
        fileNames.forEach((language, file) ->
                updated.put(file, document(file).apply(changes.getOrDefault(language, Map.of()))));
        updated.entrySet()
                .removeIf(file -> file.getValue().isEmpty() && !files.texts().containsKey(file.getKey()));
        return updated;
    }

    private PropertiesDocument document(String file) {
        return new PropertiesDocument(files.texts().getOrDefault(file, ""));
    }
}
