package org.chancery.engine.backtest;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.Backtests.Reason;
import org.chancery.engine.EngineException;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.ModelFiles;
import org.chancery.engine.conformance.Decision;
import org.chancery.engine.conformance.Dom;
import org.chancery.engine.conformance.ModelReader;
import org.chancery.engine.conformance.Node;
import org.chancery.engine.conformance.ProcessModel;
import org.chancery.engine.form.FormField;
import org.chancery.engine.form.FormSchema;
import org.chancery.engine.model.ModelStep;
import org.chancery.engine.model.Template;
import org.operaton.bpm.model.xml.ModelException;
import org.operaton.bpm.model.xml.instance.DomElement;

/** A service's files, parsed for simulation. Not thread-safe. */
final class Plan {

    /** Maximum number of elements for a reachability search, which needs quadratic memory. */
    private static final int MOST_SEARCHED = 2_000;

    final String hash;
    final Map<String, Decision> decisions = new HashMap<>();

    private final Map<String, Set<String>> forms = new HashMap<>();
    private final Map<String, Detail> details = new HashMap<>();
    private final Map<String, ModelStep> steps = new HashMap<>();
    private final Map<String, Set<String>> upstream = new HashMap<>();
    private final Map<String, List<Node>> within;
    private final Map<String, List<Node>> boundaries;
    private ProcessModel model;

    /** @throws NotPermitted if a file cannot be read, or none holds the process */
    Plan(String service, ModelFiles files) {
        hash = files.hash();
        files.ending(".form").forEach(this::form);
        files.ending(".dmn").forEach((name, text) -> decisions.putAll(read(name, () -> Decision.read(utf8(text)))));
        files.ending(".bpmn").forEach((name, text) -> process(service, name, text));
        if (model == null) {
            throw new NotPermitted("backtest.no-process", Map.of("service", service));
        }
        within = model.nodes().values().stream().collect(Collectors.groupingBy(Node::parent));
        boundaries = model.nodes().values().stream()
                .filter(node -> node.is(Node.Kind.BOUNDARY))
                .collect(Collectors.groupingBy(Node::attachedTo));
    }

    private void form(String name, String text) {
        try {
            FormSchema form = FormSchema.parse(text);
            forms.put(
                    form.id(),
                    form.fields().stream()
                            .filter(field -> !field.personal() && !field.readOnly())
                            .map(FormField::key)
                            .collect(Collectors.toSet()));
        } catch (FormSchema.Malformed e) {
            throw unreadable(name);
        }
    }

    private void process(String service, String name, String text) {
        // run the deployment parser first, because it limits the nesting depth
        List<ModelStep> found = read(name, () -> ModelStep.of(text, service));
        if (found.isEmpty()) {
            return;
        }
        found.forEach(step -> steps.put(step.id(), step));
        DomElement root = read(name, () -> ModelReader.root(utf8(text)));
        model = read(name, () -> ModelReader.read(root)).get(service);
        Dom.children(root, "process")
                .filter(process -> Dom.attribute(process, "id").equals(service))
                .forEach(this::details);
        boolean astray = model.nodes().values().stream()
                .flatMap(node -> Stream.concat(node.in().stream(), node.out().stream()))
                .anyMatch(flow -> model.node(flow.source()).isEmpty()
                        || model.node(flow.target()).isEmpty());
        if (astray) {
            throw unreadable(name);
        }
    }

    private void details(DomElement at) {
        String id = Dom.attribute(at, "id");
        if (!id.isEmpty()) {
            details.put(id, Detail.of(at, forms));
        }
        at.getChildElements().forEach(this::details);
    }

    private static <T> T read(String name, Supplier<T> reader) {
        try {
            return reader.get();
        } catch (ModelException | EngineException.Failed | StackOverflowError e) {
            throw unreadable(name);
        }
    }

    private static NotPermitted unreadable(String name) {
        return new NotPermitted("backtest.unreadable", Map.of("file", name));
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    ProcessModel model() {
        return model;
    }

    Node node(String id) {
        return model.nodes().get(id);
    }

    /** Returns the details of an element or flow; empty if the id is unknown. */
    Optional<Detail> detail(String id) {
        return Optional.ofNullable(details.get(id));
    }

    Detail detail(Node node) {
        return detail(node.id()).orElseThrow(() -> new Undecided(Reason.NOT_INTERPRETED, ""));
    }

    Optional<Duration> target(Node node) {
        return Optional.ofNullable(steps.get(node.id())).flatMap(ModelStep::target);
    }

    /** Returns the node's template, parsed as for a deployment. */
    Optional<Template> template(Node node) {
        return Optional.ofNullable(steps.get(node.id())).flatMap(ModelStep::template);
    }

    List<Node> within(Node scope) {
        return within.getOrDefault(scope.id(), List.of());
    }

    List<Node> boundaries(Node activity) {
        return boundaries.getOrDefault(activity.id(), List.of());
    }

    /** Returns whether a token at one element can still reach the other. */
    boolean leads(Node from, Node to) {
        if (model.nodes().size() > MOST_SEARCHED) {
            throw new Undecided(Reason.NOT_INTERPRETED, to.id());
        }
        return upstream.computeIfAbsent(
                        to.id(), id -> Set.copyOf(model.waysTo(to).keySet()))
                .contains(from.id());
    }
}
