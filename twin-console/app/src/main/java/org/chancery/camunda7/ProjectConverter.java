package org.chancery.camunda7;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.model.ModelXmlParser;
import org.chancery.engine.api.workbench.ModelCheckService;
import org.chancery.engine.model.graph.BpmnDefinitions;
import org.chancery.engine.model.graph.BpmnDom;
import org.chancery.engine.model.graph.BpmnNode;
import org.chancery.engine.model.graph.GraphSearch;
import org.w3c.dom.Element;
import org.xml.sax.SAXException;

/** Converts a project into one deployment. It only reads the project, and never runs its code. */
public final class ProjectConverter {

    /** @param check the model check's findings for the converted files */
    public record Conversion(ModelFiles files, List<ConversionReportLine> notes, ModelCheckService.Result check) {}

    private final List<ConversionReportLine> notes = new ArrayList<>();
    private final Map<String, ModelDocument> models = new TreeMap<>();
    private final SourceProject project;
    private final FormGenerator forms;

    /** @param publicFields the form fields that hold no personal data */
    public ProjectConverter(Path directory, Set<String> publicFields) throws IOException {
        project = new SourceProject(directory, notes);
        forms = new FormGenerator(project, publicFields, notes);
        project.paths(".bpmn", ".bpmn20.xml", ".dmn", ".dmn11.xml").reversed().forEach(this::read);
    }

    public boolean hasModels() {
        return !models.isEmpty();
    }

    private void read(String path) {
        try {
            String name = path.replaceFirst("\\d\\d\\.xml$", "");
            String shortName = name.substring(name.lastIndexOf('/') + 1);
            var model = new ModelDocument(
                    models.containsKey(shortName) ? name.replace('/', '-') : shortName,
                    ModelXmlParser.parse(project.content(path)),
                    notes);
            Optional<ModelDocument> newer = models.values().stream()
                    .filter(other -> keys(other).containsAll(keys(model)))
                    .findFirst();
            if (newer.isPresent() && !keys(model).isEmpty()) {
                notes.add(new ConversionReportLine(
                        path, "", "dropped.version", List.of(newer.get().name())));
            } else {
                model.mapNamespaces();
                models.put(model.name(), model);
            }
        } catch (SAXException | IOException e) {
            notes.add(new ConversionReportLine(path, "", "manual.unreadable", List.of()));
        }
    }

    private static List<String> keys(ModelDocument model) {
        return BpmnDom.children(model.root())
                .filter(part -> part.getLocalName().matches("process|decision"))
                .map(part -> part.getLocalName() + " " + part.getAttribute("id"))
                .toList();
    }

    /** @param organisation the code of the organisation whose clerks and workers do the tasks */
    public Conversion convert(String organisation, Function<ModelFiles, ModelCheckService.Result> checker) {
        models.values()
                .forEach(model ->
                        model.elements().stream().filter(this::needsForm).forEach(step -> forms.attach(model, step)));
        List<ProcessConverter> processes = models.values().stream()
                .map(model -> new ProcessConverter(model, project, forms, organisation))
                .toList();
        processes.forEach(process -> process.convert(this::possibleValues));
        ModelCheckService.Result first = checker.apply(files());
        Stream.concat(first.errors().stream(), first.warnings().stream()).forEach(this::resolve);
        processes.forEach(ProcessConverter::declareWorkerInputs);
        ModelFiles files = files();
        return new Conversion(files, notes.stream().distinct().toList(), checker.apply(files));
    }

    private boolean needsForm(Element step) {
        if (!BpmnDom.is(step, "startEvent")) {
            return BpmnDom.is(step, "userTask");
        }
        boolean hasForm = BpmnDom.extension(step, "formKey")
                        .or(() -> BpmnDom.formKey(step))
                        .isPresent()
                || BpmnDom.extensions(step, "formData").findAny().isPresent();
        return hasForm
                || step.getParentNode() instanceof Element process
                        && BpmnDom.isExecutable(process)
                        && BpmnDom.children(step)
                                .noneMatch(part -> part.getLocalName().endsWith("EventDefinition"))
                        && elements()
                                .noneMatch(call ->
                                        call.getAttribute("calledElement").equals(process.getAttribute("id")));
    }

    /** Returns the options of the fields, and the results of the decision tables, that set a variable. */
    private List<String> possibleValues(String variable) {
        List<String> decisions = elements()
                .filter(task -> BpmnDom.extension(task, "resultVariable").equals(Optional.of(variable)))
                .flatMap(task -> BpmnDom.extension(task, "decisionRef").stream())
                .toList();
        List<String> results = elements()
                .filter(decision -> decisions.contains(decision.getAttribute("id")))
                .flatMap(BpmnDom::walk)
                .filter(entry -> entry.getLocalName().equals("outputEntry"))
                .map(entry -> entry.getTextContent().strip())
                .toList();
        return results.stream().allMatch(text -> text.matches("\"[^\",]+\""))
                ? Stream.concat(results.stream().map(text -> text.replace("\"", "")), forms.options(variable))
                        .toList()
                : List.of();
    }

    private void resolve(Finding finding) {
        ModelDocument model = models.get(finding.resource());
        String name = String.valueOf(finding.details().get("name"));
        if (finding.code().equals("model.unknown-property")) {
            model.elements().stream()
                    .filter(element -> BpmnDom.isProperty(element, name)
                            && BpmnDom.idOf(element).equals(finding.element()))
                    .forEach(property -> {
                        property.setAttribute("name", "custom:" + name);
                        model.note(property, "changed.replaced", name, "custom:" + name);
                    });
        } else if (finding.code().equals("data.never-set")) {
            BpmnDefinitions graph = new BpmnDefinitions(model.root());
            Optional<BpmnNode> reader = graph.node(finding.element());
            Stream<BpmnNode> before = reader.map(ProjectConverter::predecessors)
                    .orElseGet(
                            () -> graph
                                    .find(finding.element())
                                    .flatMap(flow -> graph.node(flow.getAttribute("sourceRef")))
                                    .stream());
            // on each path, the nearest form that the project does not define asks for the variable
            GraphSearch.reachable(before, node -> {
                if (!forms.addInferredField(
                        node.element(), name, String.valueOf(finding.details().get("type")))) {
                    return predecessors(node);
                }
                model.note(node.element(), "manual.field", name);
                return Stream.empty();
            });
        }
    }

    private static Stream<BpmnNode> predecessors(BpmnNode node) {
        return node.incoming().isEmpty()
                ? node.host().or(node.scope()::owner).stream()
                        .flatMap(outer -> outer.isEventSubProcess() ? outer.scope().starts().stream() : sources(outer))
                : sources(node);
    }

    private static Stream<BpmnNode> sources(BpmnNode node) {
        return node.incoming().stream().flatMap(flow -> flow.source().stream());
    }

    private Stream<Element> elements() {
        return models.values().stream().flatMap(model -> model.elements().stream());
    }

    private ModelFiles files() {
        Map<String, String> files = forms.toFiles();
        models.forEach((name, model) -> files.put(name, model.toXml()));
        return ModelFiles.of(files);
    }
}
