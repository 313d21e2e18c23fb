package org.chancery.processes;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.jar.JarEntry;
import java.util.stream.Stream;
import org.chancery.engine.ModelFiles;
import org.chancery.engine.PackManifest;
import org.chancery.engine.ServiceBundle;
import org.chancery.engine.ServiceTaskHandler;
import org.chancery.rules.LegalClock;

/** Reads the service packs in {@code process-models} from the class path. Thread-safe. */
public final class ShippedPacks {

    private static final String ROOT = "org/chancery/packs/";

    /** The files by directory name. */
    private static final SortedMap<String, ModelFiles> PACKS = readAll();

    private ShippedPacks() {}

    /** Returns the packs whose modules are installed. */
    public static List<ModelFiles> available() {
        return PACKS.values().stream()
                .filter(pack -> manifest(pack).missingModules().isEmpty())
                .toList();
    }

    /** @param name the pack's directory, such as {@code traffic-relief} */
    public static ModelFiles files(String name) {
        return Objects.requireNonNull(PACKS.get(name), name);
    }

    /** Returns a model by its file name, which starts with its service's key. */
    public static byte[] file(String name) {
        return PACKS.values().stream()
                .flatMap(pack -> Stream.ofNullable(pack.texts().get(name)))
                .findFirst()
                .orElseThrow()
                .getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Prepares the packs that need a module for deployment at startup.
     *
     * @param clock computes deadlines in the office's time zone
     */
    public static List<ServiceBundle> bundlesFor(String module, LegalClock clock) {
        return PACKS.values().stream()
                .filter(pack -> manifest(pack).modules().contains(module))
                .map(pack -> bundle(pack, Map.of(), clock))
                .toList();
    }

    public static ServiceBundle bundle(ModelFiles pack, Map<String, ServiceTaskHandler> handlers, LegalClock clock) {
        return new ServiceBundle(
                manifest(pack).process(),
                pack.resources(),
                handlers,
                Optional.of(new LegalBusinessCalendar(clock)),
                pack.filterBySuffix(ModelFiles.SCENARIO));
    }

    private static PackManifest manifest(ModelFiles pack) {
        return pack.manifest().orElseThrow();
    }

    private static SortedMap<String, ModelFiles> readAll() {
        ClassLoader loader = ShippedPacks.class.getClassLoader();
        SortedMap<String, ModelFiles> packs = new TreeMap<>();
        try {
            for (String path : list(loader.getResource(ROOT))) {
                String name = path.substring(path.lastIndexOf('/') + 1);
                if (ModelFiles.isSupported(name)) {
                    try (InputStream in = loader.getResourceAsStream(ROOT + path)) {
                        packs.merge(
                                path.split("/")[0],
                                ModelFiles.read(Map.of(name, in.readAllBytes())),
                                (pack, file) -> pack.with(file.texts()));
                    }
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        packs.values().removeIf(pack -> !pack.texts().containsKey(PackManifest.FILE));
        return packs;
    }

    /** Returns the paths below a directory of a jar or of the file system. */
    private static List<String> list(URL root) throws IOException {
        if (root.openConnection() instanceof JarURLConnection jar) {
            return jar.getJarFile().stream()
                    .map(JarEntry::getName)
                    .filter(name -> name.startsWith(ROOT))
                    .map(name -> name.substring(ROOT.length()))
                    .toList();
        }
        Path directory = Path.of(URI.create(root.toString())).toRealPath();
        try (Stream<Path> files = Files.walk(directory)) {
            return files.map(file -> directory.relativize(file).toString().replace('\\', '/'))
                    .toList();
        }
    }
}
