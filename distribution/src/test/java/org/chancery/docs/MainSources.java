package org.chancery.docs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.chancery.testkit.GeneratedPage;

/** Finds main sources and resources in all shipped modules, so that the generators need no list of modules. */
public final class MainSources {

    private static final Pattern MODULE = Pattern.compile("<module>(.+?)</module>");

    private MainSources() {}

    /** Returns the files below {@code src/main/DIRECTORY} whose names end with the suffix, sorted by path. */
    public static List<Path> files(String directory, String suffix) throws IOException {
        List<Path> files = new ArrayList<>();
        for (Path module : modules(GeneratedPage.repositoryRoot())) {
            Path start = module.resolve("src/main").resolve(directory);
            if (Files.isDirectory(start)) {
                try (Stream<Path> all = Files.walk(start)) {
                    all.filter(file -> file.toString().endsWith(suffix)).forEach(files::add);
                }
            }
        }
        return files.stream().sorted().toList();
    }

    /** Returns each top-level class whose source mentions the type's full name, with that source. */
    static Map<Class<?>, String> classesUsing(Class<?> type) throws IOException, ClassNotFoundException {
        Map<Class<?>, String> classes = new LinkedHashMap<>();
        for (Path file : files("java", ".java")) {
            String source = Files.readString(file);
            if (source.contains(type.getName()) && !file.endsWith("package-info.java")) {
                classes.put(loadClass(file), source);
            }
        }
        return classes;
    }

    static Class<?> loadClass(Path sourceFile) throws ClassNotFoundException {
        String name = relativePath(sourceFile).replaceAll(".*/src/main/java/|\\.java$", "");
        return Class.forName(name.replace('/', '.'));
    }

    /** Returns the path from the repository root, with forward slashes. */
    public static String relativePath(Path file) {
        return GeneratedPage.repositoryRoot().relativize(file).toString().replace('\\', '/');
    }

    private static List<Path> modules(Path parent) throws IOException {
        List<Path> modules = new ArrayList<>(List.of(parent));
        Matcher child = MODULE.matcher(Files.readString(parent.resolve("pom.xml")));
        while (child.find()) {
            boolean optional =
                    relativePath(parent).equals("features") || child.group(1).matches("twin|town");
            if (!optional || isShipped(parent.resolve(child.group(1).split("/")[0]))) {
                modules.addAll(modules(parent.resolve(child.group(1))));
            }
        }
        return modules;
    }

    private static boolean isShipped(Path feature) throws IOException {
        String afterParent = Files.readString(feature.resolve("pom.xml")).split("</parent>")[1];
        return Files.readString(GeneratedPage.repositoryRoot().resolve("distribution/pom.xml"))
                .contains(afterParent.strip().lines().findFirst().orElseThrow());
    }
}
