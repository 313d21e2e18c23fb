package org.chancery.engine;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The files of one service at one moment: {@code .bpmn}, {@code .dmn}, {@code .form} and {@code .properties}, which are
 * deployed, and {@code .scenario}, which are not. Immutable.
 *
 * @param texts file name to content, in the order of names
 */
public record ModelFiles(SortedMap<String, String> texts) {

    public static final String SCENARIO = ".scenario";

    public ModelFiles {
        texts = Collections.unmodifiableSortedMap(new TreeMap<>(texts));
    }

    public static ModelFiles of(Map<String, String> texts) {
        return new ModelFiles(new TreeMap<>(texts));
    }

    /** @param resources file name to content in UTF-8 */
    public static ModelFiles read(Map<String, byte[]> resources) {
        SortedMap<String, String> texts = new TreeMap<>();
        resources.forEach((name, content) -> texts.put(name, new String(content, StandardCharsets.UTF_8)));
        return new ModelFiles(texts);
    }

    /** @param suffix e.g. {@code .dmn} */
    public SortedMap<String, String> ending(String suffix) {
        SortedMap<String, String> some = new TreeMap<>(texts);
        some.keySet().removeIf(name -> !name.endsWith(suffix));
        return some;
    }

    /** These files, with others in place of those of the same name. */
    public ModelFiles with(Map<String, String> others) {
        SortedMap<String, String> all = new TreeMap<>(texts);
        all.putAll(others);
        return new ModelFiles(all);
    }

    /** Those that are deployed, as {@link Models#deploy} takes them. */
    public Map<String, byte[]> resources() {
        SortedMap<String, byte[]> resources = new TreeMap<>();
        texts.forEach((name, text) -> resources.put(name, text.getBytes(StandardCharsets.UTF_8)));
        resources.keySet().removeIf(name -> name.endsWith(SCENARIO));
        return resources;
    }

    /**
     * Names all that is deployed at once: the {@linkplain #hash(String) hash} of one line for each such file, in the order
     * of names, with the file's hash, two spaces and its name.
     */
    public String hash() {
        return hash(texts.entrySet().stream()
                .filter(file -> !file.getKey().endsWith(SCENARIO))
                .map(file -> hash(file.getValue()) + "  " + file.getKey() + "\n")
                .collect(Collectors.joining()));
    }

    /** SHA-256 of a text in UTF-8, in base64url without padding, as records name a model. */
    public static String hash(String text) {
        return TextHash.of(text);
    }

    @Override
    public String toString() {
        return "ModelFiles" + texts.keySet();
    }
}
