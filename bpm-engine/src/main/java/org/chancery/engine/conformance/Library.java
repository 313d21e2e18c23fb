package org.chancery.engine.conformance;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.operaton.bpm.model.xml.ModelException;

/** Fetches, parses and caches models by hash. A file with the wrong hash counts as missing. Not thread-safe. */
final class Library {

    /** Capacity of each LRU cache. */
    private static final int READ = 500;

    /**
     * Parsed files by hash, shared by all instances, because Operaton compiles its XML schema again for every file it
     * parses. An instance uses an entry only after it has fetched the text and checked its hash itself.
     */
    private static final Map<String, Map<String, ProcessModel>> PARSED_BPMN =
            Collections.synchronizedMap(new Lately<>(READ));

    private static final Map<String, Map<String, Decision>> PARSED_DMN =
            Collections.synchronizedMap(new Lately<>(READ));

    private final ModelTexts texts;
    private final Map<String, Map<String, ProcessModel>> processes = new Lately<>(READ);
    private final Map<String, Map<String, Decision>> decisions = new Lately<>(READ);
    private final Set<String> missing = new LinkedHashSet<>();

    Library(ModelTexts texts) {
        this.texts = texts;
    }

    Optional<ProcessModel> process(ModelRef model) {
        return read(model.hash(), processes, PARSED_BPMN, ModelReader::read).map(all -> all.get(model.key()));
    }

    Optional<Map<String, Decision>> decisions(String hash) {
        return read(hash, decisions, PARSED_DMN, Decision::read);
    }

    /** Loads a model. Misses are not cached. */
    private <T> Optional<T> read(String hash, Map<String, T> known, Map<String, T> parsed, Function<byte[], T> reader) {
        T found = known.get(hash);
        if (found != null) {
            return Optional.of(found);
        }
        Optional<byte[]> text = text(hash);
        if (text.isEmpty()) {
            missing.add(hash);
        }
        Optional<T> read =
                text.flatMap(file -> readable(file, bytes -> parsed.computeIfAbsent(hash, key -> reader.apply(bytes))));
        read.ifPresent(model -> known.put(hash, model));
        return read;
    }

    private Optional<byte[]> text(String hash) {
        return texts.byHash(hash).filter(text -> hash(text).equals(hash));
    }

    /** Returns whether a file that was missing when needed has since become available. */
    boolean foundSince() {
        return missing.stream().anyMatch(hash -> text(hash).isPresent());
    }

    /** Returns the hashes of the files that were missing when needed. */
    Set<String> missing() {
        return missing;
    }

    /** Restores the missing hashes from a previous instance's snapshot. */
    void missed(Collection<String> hashes) {
        missing.addAll(hashes);
    }

    private static <T> Optional<T> readable(byte[] text, Function<byte[], T> reader) {
        try {
            return Optional.of(reader.apply(text));
        } catch (ModelException e) {
            return Optional.empty();
        }
    }

    /** Returns the SHA-256 in unpadded base64url, as records use to reference files. */
    static String hash(byte[] text) {
        try {
            return Base64.getUrlEncoder()
                    .withoutPadding()
                    .encodeToString(MessageDigest.getInstance("SHA-256").digest(text));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
