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
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.model.PackManifest;
import org.chancery.rules.LegalClock;

/** Reads the service packs in {@code process-models} from the class path. Thread-safe. */
public final class ShippedPacks {

    private static final String ROOT = "org/chancery/packs/";

    /** The service that every demonstration, benchmark and first start uses. */
    public static final String BUSINESS_REGISTRATION = "business-registration";

    private static final List<String> PATHS = listAll();

    /** The files by directory name. */
    private static final SortedMap<String, ModelFiles> PACKS = readAll();

    private static final List<ModelFiles> AVAILABLE =
            PACKS.values().stream().filter(pack -> isAvailable(manifest(pack))).toList();

    private ShippedPacks() {}

    /** Returns the packs whose modules are installed, and whose needed services are available too. */
    public static List<ModelFiles> available() {
        return AVAILABLE;
    }

    private static boolean isAvailable(PackManifest manifest) {
        return manifest.missingModules().isEmpty()
                && PACKS.values().stream()
                        .map(ShippedPacks::manifest)
                        .filter(other -> manifest.services().contains(other.process()))
                        .allMatch(ShippedPacks::isAvailable);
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
     * Prepares the {@linkplain #available available} packs whose manifest names this module first, for deployment at startup.
     *
     * @param clock computes deadlines in the office's time zone
     */
    public static List<ServiceBundle> bundlesFor(String module, LegalClock clock) {
        return available().stream()
                .filter(pack -> manifest(pack).modules().indexOf(module) == 0)
                .map(pack -> bundle(pack, clock))
                .toList();
    }

    /** Returns the packs that the manifests of these services need, and that are not among them. */
    public static List<ModelFiles> findMissing(List<ServiceBundle> services) {
        List<String> present = services.stream().map(ServiceBundle::name).toList();
        List<String> missing = PACKS.values().stream()
                .map(ShippedPacks::manifest)
                .filter(manifest -> present.contains(manifest.process()))
                .flatMap(manifest -> manifest.services().stream())
                .filter(needed -> !present.contains(needed))
                .toList();
        return PACKS.values().stream()
                .filter(pack -> missing.contains(manifest(pack).process()))
                .toList();
    }

    /** Prepares a pack with its demo data. Never use it in production. */
    public static ServiceBundle demoBundle(String name, LegalClock clock) {
        return withDemoData(bundle(files(name), clock));
    }

    /** Adds the CSV files and feed rows in the {@code demo} directory of the service's pack. */
    public static ServiceBundle withDemoData(ServiceBundle service) {
        return service.withDemoData(PATHS.stream()
                .filter(path -> path.matches("[^/]+/demo/.+\\.(csv|rows\\.json)"))
                .filter(path -> manifest(files(path.split("/")[0])).process().equals(service.name()))
                .collect(Collectors.toMap(
                        ShippedPacks::fileName, path -> new String(read(path), StandardCharsets.UTF_8))));
    }

    /** Returns the content of {@code demo/cases.json} by the name of each pack that has one. */
    public static SortedMap<String, String> demoPlans() {
        SortedMap<String, String> plans = new TreeMap<>();
        PATHS.stream()
                .filter(path -> path.matches("[^/]+/demo/cases\\.json"))
                .forEach(path -> plans.put(path.split("/")[0], new String(read(path), StandardCharsets.UTF_8)));
        return plans;
    }

    public static ServiceBundle bundle(ModelFiles pack, LegalClock clock) {
        return new ServiceBundle(
                manifest(pack).process(),
                pack.resources(),
                Map.of(),
                Optional.of(new LegalBusinessCalendar(clock)),
                pack.filterBySuffix(ModelFiles.SCENARIO));
    }

    private static PackManifest manifest(ModelFiles pack) {
        return pack.manifest().orElseThrow();
    }

    private static SortedMap<String, ModelFiles> readAll() {
        SortedMap<String, ModelFiles> packs = new TreeMap<>();
        for (String path : PATHS) {
            if (ModelFiles.isSupported(fileName(path)) && !path.contains("/demo/")) {
                packs.merge(
                        path.split("/")[0],
                        ModelFiles.read(Map.of(fileName(path), read(path))),
                        (pack, file) -> pack.with(file.texts()));
            }
        }
        packs.values().removeIf(pack -> !pack.texts().containsKey(PackManifest.FILE));
        return packs;
    }

    private static String fileName(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    private static byte[] read(String path) {
        try (InputStream in = ShippedPacks.class.getClassLoader().getResourceAsStream(ROOT + path)) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<String> listAll() {
        try {
            return list(ShippedPacks.class.getClassLoader().getResource(ROOT));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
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
