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
import org.chancery.engine.api.EngineException;
import org.chancery.engine.expression.DmnDecision;
import org.chancery.engine.expression.DmnModel;
import org.operaton.bpm.model.xml.ModelException;

/** Fetches, parses and caches models by hash. A file with the wrong hash counts as missing. Not thread-safe. */
final class VerifiedModelCache {

    /** Capacity of each LRU cache. */
    private static final int CACHE_SIZE = 500;

    /**
     * Parsed files by hash, shared by all instances, because Operaton compiles its XML schema again for every file it
     * parses. An instance uses an entry only after it has fetched the text and checked its hash itself.
     */
    private static final Map<String, Map<String, ProcessModel>> PARSED_BPMN =
            Collections.synchronizedMap(new LruCache<>(CACHE_SIZE));

    private static final Map<String, Map<String, DmnDecision>> PARSED_DMN =
            Collections.synchronizedMap(new LruCache<>(CACHE_SIZE));

    private final ModelFileSource source;
    private final Map<String, Map<String, ProcessModel>> processes = new LruCache<>(CACHE_SIZE);
    private final Map<String, Map<String, DmnDecision>> decisions = new LruCache<>(CACHE_SIZE);
    private final Set<String> missing = new LinkedHashSet<>();

    VerifiedModelCache(ModelFileSource source) {
        this.source = source;
    }

    Optional<ProcessModel> process(ModelRef model) {
        return load(model.hash(), processes, PARSED_BPMN, ProcessModelParser::parse)
                .map(all -> all.get(model.key()));
    }

    Optional<Map<String, DmnDecision>> decisions(String hash) {
        return load(hash, decisions, PARSED_DMN, file -> DmnModel.parse(file).decisions());
    }

    /** Loads a model. Misses are not cached. */
    private <T> Optional<T> load(String hash, Map<String, T> cache, Map<String, T> parsed, Function<byte[], T> reader) {
        T found = cache.get(hash);
        if (found != null) {
            return Optional.of(found);
        }
        Optional<byte[]> text = fetch(hash);
        if (text.isEmpty()) {
            missing.add(hash);
        }
        Optional<T> read =
                text.flatMap(file -> tryParse(file, bytes -> parsed.computeIfAbsent(hash, key -> reader.apply(bytes))));
        read.ifPresent(model -> cache.put(hash, model));
        return read;
    }

    private Optional<byte[]> fetch(String hash) {
        return source.findByHash(hash).filter(text -> hash(text).equals(hash));
    }

    /** Returns whether a file that was missing when needed has since become available. */
    boolean hasRecoveredModels() {
        return missing.stream().anyMatch(hash -> fetch(hash).isPresent());
    }

    /** Returns the hashes of the files that were missing when needed. */
    Set<String> missing() {
        return missing;
    }

    /** Restores the missing hashes from a previous instance's snapshot. */
    void restoreMissing(Collection<String> hashes) {
        missing.addAll(hashes);
    }

    private static <T> Optional<T> tryParse(byte[] text, Function<byte[], T> reader) {
        try {
            return Optional.of(reader.apply(text));
        } catch (ModelException | EngineException e) {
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
