package org.chancery.testkit;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Builds command lines for the short-lived JVMs that tests start. */
public final class TestJvm {

    private TestJvm() {}

    /** Returns the build's start-up, memory and key store options, without the optimizing compiler. */
    public static List<String> options() {
        List<String> options = new ArrayList<>(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
        options.add("--enable-native-access=ALL-UNNAMED"); // as bin/chancery does
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(option -> option.matches("-XX:.*(?<!GC)|-Xlog:pagesize.*|-Dkeystore.*"))
                .forEach(options::add);
        return options;
    }

    /** Returns a modifiable command that runs a main class on the tests' class path, unless an option sets another. */
    public static List<String> command(Class<?> main, String... jvmOptions) {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        List<String> command = new ArrayList<>(List.of(java, "-cp", System.getProperty("java.class.path")));
        command.addAll(options());
        command.addAll(List.of(jvmOptions));
        command.add(main.getName());
        return command;
    }
}
