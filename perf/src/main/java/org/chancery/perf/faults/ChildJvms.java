package org.chancery.perf.faults;

import java.io.File;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.perf.ChildProcesses;

/** Builds command lines for small, fast-starting child JVMs. */
public final class ChildJvms {

    /** Options for a short-lived JVM that shares the machine. */
    public static final List<String> LIGHTWEIGHT_OPTIONS =
            List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx400m");

    /** The options with which {@code bin/chancery} runs a node on Linux. A JVM ignores those that it lacks. */
    public static final List<String> NODE_OPTIONS = List.of(
            "-XX:+IgnoreUnrecognizedVMOptions",
            "-XX:MaxInlineLevel=9",
            "-XX:InlineSmallCode=1000",
            "-XX:FreqInlineSize=150",
            "-XX:MaxTenuringThreshold=1",
            "-XX:+UseCompactObjectHeaders",
            "-XX:+UseTransparentHugePages");

    private ChildJvms() {}

    static List<String> command(Class<?> main, List<String> arguments) {
        return command(main, LIGHTWEIGHT_OPTIONS, arguments);
    }

    /** @param jvmOptions the JVM options */
    public static List<String> command(Class<?> main, List<String> jvmOptions, List<String> arguments) {
        List<String> command = new ArrayList<>(List.of(
                ChildProcesses.jdkTool("java"),
                "-Dlogback.configurationFile=org/chancery/perf/faults/node-logback.xml",
                "-Xlog:cds=off", // otherwise it logs every signed jar that it skips
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                classPath(),
                main.getName()));
        command.addAll(1, jvmOptions);
        command.addAll(1, inheritedOptions());
        command.addAll(arguments);
        return command;
    }

    /**
     * Returns options that write a class archive on exit and use it at startup. Do not use them for a JVM that is always
     * killed: it never writes the archive, and recording makes class loading three to five times slower.
     */
    public static List<String> classArchiveOptions(Path archive) {
        return List.of("-XX:+AutoCreateSharedArchive", "-XX:SharedArchiveFile=" + archive);
    }

    /** Returns the start-up options that the build passes to test JVMs; benchmarks set none. */
    private static List<String> inheritedOptions() {
        return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(option ->
                        option.matches(".*(Dkeystore|HugePages|pagesize|DiagnosticVM|Bytecode|CodeCache|Metaspace).*"))
                .toList();
    }

    /**
     * Returns the child's class path. If this class is in a jar, directories are omitted: the child needs no tests, and
     * class sharing requires jars.
     */
    public static String classPath() {
        String fullClassPath = System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
        if (!Files.isRegularFile(codeSource(ChildJvms.class))) {
            return fullClassPath;
        }
        return Stream.of(fullClassPath.split(File.pathSeparator))
                .filter(entry -> Files.isRegularFile(Path.of(entry)))
                .collect(Collectors.joining(File.pathSeparator));
    }

    /** Returns whether the class path has only jars, which class data sharing requires. */
    static boolean hasOnlyJars() {
        return Stream.of(classPath().split(File.pathSeparator)).allMatch(entry -> Files.isRegularFile(Path.of(entry)));
    }

    /** Returns the jar or directory from which a class was loaded. */
    public static Path codeSource(Class<?> type) {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().getPath());
    }
}
