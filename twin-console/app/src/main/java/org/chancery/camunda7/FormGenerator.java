package org.chancery.camunda7;

import static org.chancery.camunda7.ModelDocument.setExtension;
import static org.chancery.camunda7.ModelDocument.takeExtension;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.chancery.engine.model.graph.BpmnDefinitions;
import org.chancery.engine.model.graph.BpmnDom;
import org.jsoup.Jsoup;
import org.w3c.dom.Element;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Copies a project's form-js forms, and generates the missing ones. Fields are personal unless named as public. */
final class FormGenerator {

    private static final JsonMapper JSON = new JsonMapper();

    private final SourceProject project;
    private final Set<String> publicFields;
    private final Map<String, ObjectNode> forms = new TreeMap<>();
    private final Map<String, String> idByPath = new HashMap<>();
    private final Set<String> inferredForms = new HashSet<>();
    private final Set<String> uploads = new HashSet<>();

    FormGenerator(SourceProject project, Set<String> publicFields, List<ConversionReportLine> notes) {
        this.project = project;
        this.publicFields = publicFields;
        for (String path : project.paths(".form").reversed()) {
            try {
                ObjectNode form = JSON.createObjectNode();
                JSON.readerForUpdating(form).readValue(project.content(path));
                String id = form.path("id").asString(ProcessConverter.toCode(path));
                if (forms.containsKey(id)) { // a form key names the file, so both forms may be in use
                    notes.add(new ConversionReportLine(
                            path, "", "changed.replaced", List.of(id, ProcessConverter.toCode(path))));
                    id = ProcessConverter.toCode(path);
                }
                forms.put(id, form.put("id", id));
                idByPath.put(path, id);
            } catch (JacksonException e) {
                notes.add(new ConversionReportLine(path, "", "manual.unreadable", List.of()));
            }
        }
    }

    /** Gives a start event or user task a form of this deployment. */
    void attach(ModelDocument model, Element step) {
        Optional<String> key = takeExtension(step, "formKey");
        Optional<String> path = key.flatMap(project::findResource);
        String id = BpmnDom.formKey(step)
                .filter(forms::containsKey)
                .or(() -> path.map(idByPath::get))
                .orElse(null);
        if (id == null) {
            id = BpmnDefinitions.processOf(step).map(BpmnDom::idOf).orElse("") + "-" + step.getAttribute("id");
            ObjectNode form =
                    JSON.createObjectNode().put("id", id).put("type", "default").put("schemaVersion", 16);
            forms.put(id, form);
            path.ifPresentOrElse(
                    html -> addHtmlFields(model, step, form, project.text(html)),
                    () -> key.or(() -> BpmnDom.formKey(step))
                            .ifPresent(lost -> model.note(step, "dropped.setting", lost)));
            BpmnDom.extensions(step, "formData")
                    .flatMap(BpmnDom::children)
                    .forEach(field -> addFormField(model, form, field));
            if (form.withArray("components").isEmpty() || BpmnDom.is(step, "startEvent")) {
                inferredForms.add(id);
            }
            model.note(step, "changed.form", id);
        }
        BpmnDom.extensions(step, "formData").toList().forEach(ModelDocument::remove);
        setExtension(step, "formRef", id);
        setExtension(step, "formRefBinding", "deployment");
    }

    private void addHtmlFields(ModelDocument model, Element step, ObjectNode form, String html) {
        var page = Jsoup.parse(html);
        if (!page.select("script").isEmpty()) {
            model.note(step, "dropped.setting", "<script>");
        }
        for (var input : page.select("[cam-variable-name]")) {
            String key = input.attr("cam-variable-name");
            if (input.attr("type").equals("file")) {
                uploads.add(key);
                model.note(step, "dropped.upload", key);
                continue;
            }
            String label = page.select("label").stream()
                    .filter(one -> one == input.parent()
                            || one.hasAttr("for") && one.attr("for").equals(input.id()))
                    .map(one -> one.text())
                    .findFirst()
                    .orElse(key);
            ObjectNode field = addField(
                    form, key, label, input.attr(input.hasAttr("cam-variable-type") ? "cam-variable-type" : "type"));
            input.select("option")
                    .forEach(option ->
                            addOption(field, option.hasAttr("value") ? option.val() : option.text(), option.text()));
            input.attributes().forEach(attribute -> constrain(field, attribute.getKey(), attribute.getValue()));
            if (input.hasAttr("required")) { // in HTML, this includes a checkbox that must be ticked
                field.withObject("validate").put("required", true);
            }
        }
    }

    private void addFormField(ModelDocument model, ObjectNode form, Element source) {
        ObjectNode field =
                addField(form, source.getAttribute("id"), source.getAttribute("label"), source.getAttribute("type"));
        if (source.hasAttribute("defaultValue")) {
            model.note(source, "dropped.setting", "defaultValue " + source.getAttribute("defaultValue"));
        }
        BpmnDom.walk(source).forEach(part -> {
            String name = part.getAttribute("name");
            if (BpmnDom.isExtension(part, "value")) {
                addOption(field, part.getAttribute("id"), name);
            } else if (BpmnDom.isExtension(part, "constraint")
                    && !constrain(field, name, part.getAttribute("config"))) {
                model.note(source, "dropped.setting", name + " " + part.getAttribute("config"));
            }
        });
    }

    /** Adds a variable to the step's form; false if the project defines what that form contains. */
    boolean addInferredField(Element step, String key, String type) {
        Optional<ObjectNode> form =
                BpmnDom.formKey(step).filter(inferredForms::contains).map(forms::get);
        if (form.isPresent() && !form.get().findValuesAsString("key").contains(key)) {
            constrain(addField(form.get(), key, key, type), "required", "");
        }
        return form.isPresent();
    }

    private static ObjectNode addField(ObjectNode form, String key, String label, String type) {
        ObjectNode field =
                form.withArray("components").addObject().put("key", key).put("label", label.isEmpty() ? key : label);
        return switch (type.toLowerCase(Locale.ROOT)) {
            case "short", "integer", "long" -> field.put("type", "number").put("decimalDigits", 0);
            case "double", "float", "number" -> field.put("type", "number");
            case "boolean", "checkbox" -> field.put("type", "checkbox");
            case "date" -> field.put("type", "datetime").put("subtype", "date").set("dateLabel", field.get("label"));
            case "list" -> field.put("type", "taglist");
            case "string" -> field.put("type", "textfield");
            default -> field; // see toFiles
        };
    }

    private static void addOption(ObjectNode field, String value, String label) {
        if (!value.isEmpty()) {
            field.put("type", "select")
                    .withArray("values")
                    .addObject()
                    .put("value", value)
                    .put("label", label);
        }
    }

    /** @return whether the constraint is supported */
    private static boolean constrain(ObjectNode field, String name, String value) {
        if (name.matches("readonly|disabled")) {
            field.put("readonly", true);
        } else if (name.equals("required")) { // a required checkbox could only be ticked
            field.withObject("validate")
                    .put(name, !field.path("type").asString("").equals("checkbox"));
        } else if (name.equals("pattern")) {
            field.withObject("validate").put(name, "^(?:" + value + ")$");
        } else if (name.matches("(min|max)(length)?") && value.matches("-?\\d{1,18}(\\.\\d{1,18})?")) {
            field.withObject("validate").put(name.replace("length", "Length"), new BigDecimal(value));
        } else {
            return false;
        }
        return true;
    }

    boolean isUpload(String key) {
        return uploads.contains(key);
    }

    boolean isPersonal(String key) {
        return !publicFields.contains(key)
                && fields(key)
                        .anyMatch(field ->
                                !field.at("/properties/privacy").asString("").equals("public"));
    }

    Stream<String> options(String key) {
        return fields(key).flatMap(field -> field.path("values").findValuesAsString("value").stream());
    }

    private Stream<JsonNode> fields(String key) {
        return forms.values().stream()
                .flatMap(form -> form.findParents("key").stream())
                .filter(field -> field.path("key").asString("").equals(key));
    }

    /** Returns the forms by file name. A field without a type takes that of its variable in another form. */
    Map<String, String> toFiles() {
        Map<String, String> files = new TreeMap<>();
        forms.forEach((id, form) -> {
            for (JsonNode node : form.findParents("key")) {
                ObjectNode field = (ObjectNode) node;
                String key = field.path("key").asString("");
                if (!field.has("type")) {
                    fields(key)
                            .filter(other -> other.has("type"))
                            .findFirst()
                            .ifPresentOrElse(
                                    other -> field.setAll(
                                            ((ObjectNode) other).deepCopy().retain("type", "subtype", "values")),
                                    () -> field.put("type", "textfield"));
                }
                if (publicFields.contains(key)) {
                    field.withObject("properties").put("privacy", "public");
                }
            }
            files.put(id.replaceAll("[^\\p{L}\\p{N}_-]", "_") + ".form", form.toPrettyString() + "\n");
        });
        return files;
    }
}
