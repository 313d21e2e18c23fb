package org.chancery.console.workbench;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.model.PackManifest;
import org.chancery.engine.api.workbench.DraftService;

/**
 * An immutable set of files to be imported into a draft.
 *
 * @param skipped the names of up to 200 archive entries that no pack can contain
 */
public record ImportedFileSet(SortedMap<String, ImportedFile> files, SortedSet<String> skipped) {

    public static final ImportedFileSet EMPTY = new ImportedFileSet(new TreeMap<>(), new TreeSet<>());

    /** Thrown if a file cannot be imported. The message is a key without the prefix {@code workbench.import.}. */
    public static final class ImportException extends Exception {

        ImportException(String key) {
            super(key);
        }
    }

    /** Returns a copy with one more file, or with all model files of an archive, ignoring its directories. */
    public ImportedFileSet with(String name, byte[] content) throws ImportException {
        SortedMap<String, ImportedFile> merged = new TreeMap<>(files);
        SortedSet<String> allSkipped = new TreeSet<>(skipped);
        if (name.endsWith(".zip")) {
            merged.putAll(unpack(content, allSkipped));
        } else if (ModelFiles.isSupported(baseName(name))) {
            merged.put(baseName(name), ImportedFile.of(name, content));
        } else {
            throw new ImportException("type");
        }
        long size =
                merged.values().stream().mapToLong(file -> file.text().length()).sum();
        if (size > DraftService.MAX_TOTAL_BYTES || merged.size() > DraftService.MAX_FILES) {
            throw new ImportException("too-large");
        }
        return new ImportedFileSet(merged, allSkipped);
    }

    /** Skipped entries count towards the size limit, since they are also decompressed. */
    private static Map<String, ImportedFile> unpack(byte[] archive, Set<String> skipped) throws ImportException {
        Map<String, ImportedFile> found = new TreeMap<>();
        int remaining = DraftService.MAX_TOTAL_BYTES;
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(archive))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                byte[] content = zip.readNBytes(remaining + 1);
                remaining -= content.length;
                if (remaining < 0) {
                    throw new ImportException("too-large");
                }
                String name = baseName(entry.getName());
                if (!ModelFiles.isSupported(name) || name.equals(ModelFiles.README) && found.containsKey(name)) {
                    if (name.matches("[^.].{0,254}") && skipped.size() < DraftService.MAX_FILES) {
                        skipped.add(name);
                    }
                } else if (found.put(name, ImportedFile.of(name, content)) != null) {
                    throw new ImportException("twice");
                }
            }
        } catch (IOException | IllegalArgumentException broken) {
            throw new ImportException("archive");
        }
        if (found.isEmpty()) {
            throw new ImportException("archive");
        }
        return found;
    }

    private static String baseName(String path) {
        return path.substring(Math.max(path.lastIndexOf('/'), path.lastIndexOf('\\')) + 1);
    }

    public Map<String, String> texts() {
        Map<String, String> texts = new TreeMap<>();
        files.forEach((name, file) -> texts.put(name, file.text()));
        return texts;
    }

    /** Returns the key of the main process. */
    public Optional<String> serviceKey() {
        return ModelFiles.of(texts()).manifest().map(PackManifest::process).or(this::guessServiceKey);
    }

    /** Returns the first process with a start form, else the first executable one, else the first. */
    private Optional<String> guessServiceKey() {
        return files.values().stream()
                .flatMap(file -> file.processes().stream())
                .min(Comparator.comparing((ImportedFile.ProcessInfo process) -> !process.hasStartForm())
                        .thenComparing(process -> !process.executable()))
                .map(ImportedFile.ProcessInfo::key);
    }
}
