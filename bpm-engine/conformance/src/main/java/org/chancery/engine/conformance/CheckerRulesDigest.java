package org.chancery.engine.conformance;

import com.cronutils.parser.CronParser;
import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.chancery.engine.api.value.CaseValues;
import org.chancery.engine.expression.FeelExpression;
import org.chancery.engine.model.graph.SchemaLocationGuard;
import org.chancery.engine.spi.conformance.CheckerFinding;
import org.chancery.engine.spi.conformance.ConformanceExtension;
import org.operaton.bpm.model.bpmn.Bpmn;

/**
 * A digest of what determines the checker's results: its own and its modules' classes and resources, and the versions of its model and
 * FEEL libraries. Entries checked under another digest are rechecked, so rule changes need no manual version bump.
 */
final class CheckerRulesDigest {

    private static final List<Class<?>> PACKAGES = Stream.concat(
                    Stream.of(
                            CheckerRulesDigest.class,
                            CheckerFinding.class,
                            FeelExpression.class,
                            SchemaLocationGuard.class,
                            CaseValues.class),
                    ModuleCheckerRunner.EXTENSIONS.stream().<Class<?>>map(ConformanceExtension::getClass))
            .toList();

    private static final Optional<String> DIGEST = compute();

    private CheckerRulesDigest() {}

    /** Returns the digest; empty if the checker's class files cannot be found. */
    static Optional<String> digest() {
        return DIGEST;
    }

    private static Optional<String> compute() {
        try {
            Map<String, String> parts = new TreeMap<>();
            for (Class<?> member : PACKAGES) {
                URL classUrl = member.getResource(member.getSimpleName() + ".class");
                parts.putAll(
                        classUrl == null
                                ? Map.of()
                                : parts(classUrl, member.getPackageName().replace('.', '/') + "/"));
            }
            return parts.isEmpty() ? Optional.empty() : Optional.of(digest(parts));
        } catch (IOException | URISyntaxException e) {
            return Optional.empty();
        }
    }

    private static Map<String, String> parts(URL classUrl, String path) throws IOException, URISyntaxException {
        Map<String, String> parts = new TreeMap<>();
        if (classUrl.openConnection() instanceof JarURLConnection jar) {
            jar.setUseCaches(false); // otherwise closing it would close a shared cached instance
            try (JarFile file = jar.getJarFile()) {
                file.stream()
                        .filter(entry -> entry.getName().startsWith(path) && !entry.isDirectory())
                        .forEach(entry -> parts.put(entry.getName(), entry.getCrc() + " " + entry.getSize()));
            }
        } else if (classUrl.getProtocol().equals("file")) {
            Path directory = Path.of(classUrl.toURI()).getParent();
            try (Stream<Path> files = Files.list(directory)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    parts.put(path + file.getFileName(), VerifiedModelCache.hash(Files.readAllBytes(file)));
                }
            }
        }
        if (!parts.isEmpty()) {
            libraries().forEach(name -> parts.put(name, ""));
            CaseReplayer.MODULE_TRANSITIONS.forEach(type -> parts.put("transition " + type, ""));
        }
        return parts;
    }

    /** Returns the libraries' file names, which include their versions. */
    private static List<String> libraries() {
        return Stream.of(FeelExpression.LIBRARY, Bpmn.class, CronParser.class)
                .map(type -> Optional.ofNullable(type.getProtectionDomain().getCodeSource())
                        .map(CodeSource::getLocation)
                        .map(URL::toString)
                        .map(url -> url.replaceAll("[!/]+$", ""))
                        .map(url -> url.substring(url.lastIndexOf('/') + 1))
                        .orElse("?"))
                .toList();
    }

    private static String digest(Map<String, String> parts) {
        StringBuilder lines = new StringBuilder();
        parts.forEach((name, text) -> lines.append(name + " " + text + "\n"));
        return VerifiedModelCache.hash(lines.toString().getBytes(StandardCharsets.UTF_8));
    }
}
