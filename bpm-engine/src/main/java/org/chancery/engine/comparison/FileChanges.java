package org.chancery.engine.comparison;

import static org.chancery.engine.comparison.Telling.BREAKS;
import static org.chancery.engine.comparison.Telling.OUTCOMES;
import static org.chancery.engine.comparison.Telling.cosmeticIf;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.chancery.engine.Comparisons.Change;
import org.chancery.engine.Comparisons.Severity;
import org.chancery.engine.ModelFiles;
import org.chancery.engine.ModelXml;
import org.w3c.dom.Element;
import org.xml.sax.SAXException;

/** Matches the files of two revisions and compares each pair according to its type. */
public final class FileChanges {

    /** Maximum number of changes per severity. The rest are reported as a count. */
    static final int MOST = 500;

    private final ModelFiles before;
    private final ModelFiles after;
    private final Names names;
    private final Map<Severity, List<Change>> told = new EnumMap<>(Severity.class);
    private final Map<Severity, Integer> untold = new EnumMap<>(Severity.class);
    private final Set<String> asked;
    private Map<String, Part> formUsers;

    private FileChanges(ModelFiles before, ModelFiles after) {
        this.before = before;
        this.after = after;
        this.names = new Names(before, after);
        this.asked = textKeys(before);
        asked.retainAll(textKeys(after));
    }

    private static Set<String> textKeys(ModelFiles files) {
        return files.ending(".form").values().stream()
                .flatMap(text -> FormParts.of(text).stream())
                .flatMap(FormParts::textKeys)
                .collect(Collectors.toCollection(HashSet::new));
    }

    /** Returns the changes, most severe first, grouped by file within each severity. */
    public static List<Change> between(ModelFiles before, ModelFiles after) {
        return new FileChanges(before, after).all();
    }

    private List<Change> all() {
        Pairs<String> files = new Pairs<>(before.texts().keySet(), after.texts().keySet())
                .by(name -> name)
                .by(name -> identity(name, before), name -> identity(name, after));
        for (String gone : files.removed()) {
            telling(gone, gone).ofFile().tell("removed", gone.endsWith(".bpmn") ? BREAKS : ofAWhole(gone));
        }
        added(files.added());
        files.each(this::compare);
        // last, so that new content does not push modifications over the limit
        for (String kind : List.of(".bpmn", ".dmn", ".form", ".properties")) {
            files.added().stream().filter(name -> name.endsWith(kind)).forEach(this::content);
        }
        List<Change> all = new ArrayList<>();
        told.forEach((severity, changes) -> {
            all.addAll(changes);
            if (untold.containsKey(severity)) {
                all.add(new Change("", "", severity, "change.more", Map.of("count", untold.get(severity))));
            }
        });
        return List.copyOf(all);
    }

    /** Reports added files. Deployed versions have no scenarios, so a draft's are summarised as one change. */
    private void added(List<String> files) {
        int scenarios = after.ending(ModelFiles.SCENARIO).size();
        boolean together = scenarios > 1 && before.ending(ModelFiles.SCENARIO).isEmpty();
        files.stream()
                .filter(name -> !(together && name.endsWith(ModelFiles.SCENARIO)))
                .forEach(name -> telling(name, name).ofFile().tell("added", ofAWhole(name)));
        if (together) {
            telling("", "").ofFile().with("count", scenarios).tell("scenarios", Telling.COSMETIC);
        }
    }

    /** Reports a new file's content by comparing it with an empty file. */
    private void content(String file) {
        String text = after.texts().get(file);
        String nothing = switch (suffix(file)) {
            case ".form" -> "{}";
            case ".properties" -> "";
            default -> xml(text).map(FileChanges::emptied).orElse("");
        };
        compare(telling(file, file), nothing, text);
    }

    private static String emptied(Element root) {
        return "<definitions xmlns=\"%s\"/>".formatted(Spelling.escaped(String.valueOf(root.getNamespaceURI())));
    }

    private static Severity ofAWhole(String file) {
        return cosmeticIf(file.endsWith(ModelFiles.SCENARIO));
    }

    /** Returns the identity used to detect renames: the model's key, or else the whole content. */
    private static Object identity(String name, ModelFiles files) {
        String text = files.texts().get(name);
        Optional<String> key = switch (suffix(name)) {
            case ".bpmn", ".dmn" ->
                xml(text).stream()
                        .flatMap(root -> Spelling.children(root).stream())
                        .filter(child -> List.of("process", "decision").contains(Spelling.tag(child)))
                        .map(child -> child.getAttribute("id"))
                        .findFirst();
            case ".form" -> FormParts.of(text).map(FormParts::id);
            default -> Optional.empty();
        };
        return List.of(suffix(name), key.orElse(text));
    }

    private void compare(String earlier, String later) {
        Telling telling = telling(earlier, later);
        if (!earlier.equals(later)) { // texts are looked up by file name
            telling.ofFile().tell("file-renamed", cosmeticIf(!later.endsWith(".properties")));
        }
        if (!before.texts().get(earlier).equals(after.texts().get(later))) {
            compare(telling, before.texts().get(earlier), after.texts().get(later));
        }
    }

    private void compare(Telling telling, String earlier, String later) {
        Texts texts = new Texts(telling, earlier, later);
        switch (suffix(telling.file())) {
            case ".bpmn" ->
                texts.read(
                        text -> xml(text).map(ProcessParts::new),
                        (was, is) -> new ProcessChanges(was, is, telling).tell());
            case ".dmn" ->
                texts.read(
                        text -> xml(text).map(XmlParts::new),
                        (was, is) -> new DecisionChanges(was, is, telling).tell());
            case ".form" -> texts.read(FormParts::of, (was, is) -> new FormChanges(was, is, name(is), telling).tell());
            case ".properties" -> texts.read(Names::read, new TextChanges(telling, asked)::texts);
            case ModelFiles.SCENARIO -> new TextChanges(telling, asked).scenario(earlier, later);
            default -> telling.ofFile().tell("file", OUTCOMES);
        }
    }

    /** One file in both revisions. */
    private record Texts(Telling telling, String earlier, String later) {

        <T> void read(Function<String, Optional<T>> reader, BiConsumer<T, T> comparison) {
            Optional<T> was = reader.apply(earlier);
            Optional<T> is = reader.apply(later);
            if (was.isPresent() && is.isPresent()) {
                comparison.accept(was.get(), is.get());
            } else {
                telling.ofFile().tell(is.isEmpty() ? "unreadable" : "was-unreadable", BREAKS);
            }
        }
    }

    /** Names a form after the step that shows it, which is how users know it. */
    private Names.Name name(FormParts form) {
        if (formUsers == null) {
            formUsers = new HashMap<>();
            after.ending(".bpmn").values().stream()
                    .flatMap(text -> xml(text).stream())
                    .flatMap(root -> new XmlParts(root).parts.stream())
                    .filter(step -> step.has("@camunda:formRef"))
                    .forEach(step -> formUsers.putIfAbsent(step.get("@camunda:formRef"), step));
        }
        Part step = formUsers.get(form.id());
        return step == null ? new Names.Name(form.id(), form.id()) : names.of(step);
    }

    private Telling telling(String earlier, String later) {
        return new Telling(earlier, later, names, change -> {
            List<Change> alike = told.computeIfAbsent(change.severity(), any -> new ArrayList<>());
            if (alike.size() < MOST) {
                alike.add(change);
            } else {
                untold.merge(change.severity(), 1, Integer::sum);
            }
        });
    }

    private static Optional<Element> xml(String text) {
        try {
            return Optional.of(ModelXml.parse(text.getBytes(StandardCharsets.UTF_8)));
        } catch (SAXException | IOException unreadable) {
            return Optional.empty();
        }
    }

    private static String suffix(String name) {
        return name.substring(Math.max(0, name.lastIndexOf('.')));
    }
}
