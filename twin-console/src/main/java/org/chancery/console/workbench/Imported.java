package org.chancery.console.workbench;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.chancery.engine.Drafts;

/** An immutable set of files to be imported into a draft. */
record Imported(SortedMap<String, ImportedFile> files) {

    static final Imported NOTHING = new Imported(new TreeMap<>());

    private static final Pattern OURS = Pattern.compile("[^.].*\\.(bpmn|dmn|form|properties|scenario)");

    /** Thrown if a file cannot be imported. The message is a key without the prefix {@code workbench.import.}. */
    static final class Unusable extends Exception {
        private static final long serialVersionUID = 1;

        Unusable(String key) {
            super(key);
        }
    }

    /** Returns a copy with one more file, or with all model files of an archive, ignoring its directories. */
    Imported with(String name, byte[] content) throws Unusable {
        SortedMap<String, ImportedFile> more = new TreeMap<>(files);
        if (name.endsWith(".zip")) {
            more.putAll(unpack(content));
        } else if (OURS.matcher(plain(name)).matches()) {
            more.put(plain(name), ImportedFile.of(name, content));
        } else {
            throw new Unusable("type");
        }
        long size =
                more.values().stream().mapToLong(file -> file.text().length()).sum();
        if (size > Drafts.MOST_BYTES || more.size() > Drafts.MOST_FILES) {
            throw new Unusable("too-large");
        }
        return new Imported(more);
    }

    /** Skipped entries count towards the size limit, since they are also decompressed. */
    private static Map<String, ImportedFile> unpack(byte[] archive) throws Unusable {
        Map<String, ImportedFile> found = new TreeMap<>();
        int room = Drafts.MOST_BYTES;
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(archive))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                byte[] content = zip.readNBytes(room + 1);
                room -= content.length;
                if (room < 0) {
                    throw new Unusable("too-large");
                }
                String name = plain(entry.getName());
                if (OURS.matcher(name).matches() && found.put(name, ImportedFile.of(name, content)) != null) {
                    throw new Unusable("twice");
                }
            }
        } catch (IOException | IllegalArgumentException broken) {
            throw new Unusable("archive");
        }
        if (found.isEmpty()) {
            throw new Unusable("archive");
        }
        return found;
    }

    private static String plain(String path) {
        return path.substring(Math.max(path.lastIndexOf('/'), path.lastIndexOf('\\')) + 1);
    }

    Map<String, String> texts() {
        Map<String, String> texts = new TreeMap<>();
        files.forEach((name, file) -> texts.put(name, file.text()));
        return texts;
    }

    /** Returns the main process's key: the first with a start form, else the first executable one, else the first. */
    Optional<String> service() {
        return files.values().stream()
                .flatMap(file -> file.processes().stream())
                .min(Comparator.comparing((ImportedFile.Process process) -> !process.hasStartForm())
                        .thenComparing(process -> !process.executable()))
                .map(ImportedFile.Process::key);
    }
}
