package org.chancery.engine.api.model;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.chancery.engine.api.module.EngineModule;
import org.chancery.engine.api.module.EngineModules;
import org.chancery.ledger.Sha256;

/**
 * An immutable snapshot of a service's files, also called its pack. All except the scenarios are deployed.
 *
 * @param texts content by file name, sorted by name
 */
public record ModelFiles(SortedMap<String, String> texts) {

    public static final String SCENARIO = ".scenario";
    public static final String README = "README.md";

    private static final Pattern MODEL_NAME = Pattern.compile("[^.].*\\.(bpmn|dmn|form|html|properties|scenario)");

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

    /** Returns whether a pack can contain a file of this name's type. */
    public static boolean isSupported(String name) {
        return MODEL_NAME.matcher(name).matches() || isMetadata(name) || isDeclaration(name);
    }

    /** Returns whether the file is for an installed {@linkplain EngineModule#declarationSuffixes module}. */
    public static boolean isDeclaration(String name) {
        return !name.startsWith(".")
                && EngineModules.installed().stream() // so that the file is refused, not dropped, without its feature
                        .flatMap(module -> module.declarationSuffixes().stream())
                        .anyMatch(name::endsWith);
    }

    /** Returns whether the file describes the pack, and has no effect on cases. */
    public static boolean isMetadata(String name) {
        return name.equals(PackManifest.FILE) || name.equals(README);
    }

    /** Returns empty if there is no valid manifest. */
    public Optional<PackManifest> manifest() {
        return Optional.ofNullable(texts.get(PackManifest.FILE)).flatMap(PackManifest::parse);
    }

    /** Returns the version of the pack format. Files without a valid manifest have the first. */
    public int format() {
        return manifest().map(PackManifest::format).orElse(PackManifest.FIRST_FORMAT);
    }

    /** @param suffix e.g. {@code .dmn} */
    public SortedMap<String, String> filterBySuffix(String suffix) {
        SortedMap<String, String> matching = new TreeMap<>(texts);
        matching.keySet().removeIf(name -> !name.endsWith(suffix));
        return matching;
    }

    /** Returns a copy with the given files added, replacing any of the same name. */
    public ModelFiles with(Map<String, String> others) {
        SortedMap<String, String> all = new TreeMap<>(texts);
        all.putAll(others);
        return new ModelFiles(all);
    }

    /** Returns the deployable files in the format expected by {@link ModelService#deploy}. */
    public Map<String, byte[]> resources() {
        SortedMap<String, byte[]> resources = new TreeMap<>();
        texts.forEach((name, text) -> resources.put(name, text.getBytes(StandardCharsets.UTF_8)));
        resources.keySet().removeIf(name -> name.endsWith(SCENARIO));
        return resources;
    }

    /**
     * Returns the {@linkplain #hash(String) hash} that identifies the deployable files. Its input is one line per file,
     * sorted by name: the file's hash, two spaces and its name.
     */
    public String hash() {
        SortedMap<String, String> hashes = new TreeMap<>();
        texts.forEach((name, text) -> hashes.put(name, hash(text)));
        hashes.keySet().removeIf(name -> name.endsWith(SCENARIO));
        return hashListing(hashes);
    }

    /** Like {@link #hash()}, from the hashes of the deployable files by name. */
    public static String hashListing(SortedMap<String, String> hashes) {
        return hash(hashes.entrySet().stream()
                .map(file -> file.getValue() + "  " + file.getKey() + "\n")
                .collect(Collectors.joining()));
    }

    /** Returns the SHA-256 of UTF-8 text in unpadded base64url, as records use to reference a model. */
    public static String hash(String text) {
        return Sha256.base64Url(text);
    }

    @Override
    public String toString() {
        return "ModelFiles" + texts.keySet();
    }
}
