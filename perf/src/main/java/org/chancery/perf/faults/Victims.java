package org.chancery.perf.faults;

import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds command lines for small, fast-starting child JVMs, and deletes their directories. */
public final class Victims {

    /** Options for a short-lived JVM that shares the machine. */
    public static final List<String> SMALL = List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx400m");

    private Victims() {}

    /** @param folder the directory for the shared class data archive */
    static List<String> command(Path folder, Class<?> main, List<String> arguments) {
        return command(folder, main, SMALL, arguments);
    }

    /** @param settings the JVM options */
    public static List<String> command(Path folder, Class<?> main, List<String> settings, List<String> arguments) {
        String classPath = classPath();
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Dlogback.configurationFile=org/chancery/perf/faults/victim-logback.xml",
                "-Xlog:cds=off", // otherwise it logs every signed jar that it skips
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                classPath,
                main.getName()));
        command.addAll(1, settings);
        command.addAll(1, buildSettings());
        command.addAll(arguments);
        if (settings.equals(SMALL) && onlyJars(classPath)) {
            // JVM startup dominates a round, so the first JVM to exit writes a class archive for the others.
            command.addAll(1, keepingClasses(folder.resolve(main.getSimpleName() + ".jsa")));
        }
        return command;
    }

    /** Returns options that write a class archive on exit and use it at startup, as {@code ./chancery run} does. */
    public static List<String> keepingClasses(Path archive) {
        return List.of("-XX:+AutoCreateSharedArchive", "-XX:SharedArchiveFile=" + archive);
    }

    /** Returns the key store and memory page options that the build passes to test JVMs; benchmarks set none. */
    private static List<String> buildSettings() {
        return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(setting -> setting.matches("-Dkeystore.*|.*HugePages|-Xlog:pagesize.*"))
                .toList();
    }

    /**
     * Returns the child's class path. If this class is in a jar, directories are omitted: the child needs no tests, and
     * class sharing requires jars.
     */
    public static String classPath() {
        String whole = System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
        String own = Victims.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .getPath();
        if (!Files.isRegularFile(Path.of(own))) {
            return whole;
        }
        return Stream.of(whole.split(File.pathSeparator))
                .filter(entry -> Files.isRegularFile(Path.of(entry)))
                .collect(Collectors.joining(File.pathSeparator));
    }

    /** Returns whether all entries are jars, which class data sharing requires. */
    private static boolean onlyJars(String classPath) {
        return Stream.of(classPath.split(File.pathSeparator)).allMatch(entry -> Files.isRegularFile(Path.of(entry)));
    }

    public static void delete(Path data) throws IOException {
        try (Stream<Path> files = Files.walk(data)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
