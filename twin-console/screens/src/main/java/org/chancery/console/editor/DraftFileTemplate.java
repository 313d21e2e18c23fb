package org.chancery.console.editor;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.module.EngineModule;
import org.chancery.engine.api.module.EngineModules;
import org.chancery.printing.PageTemplate;

/**
 * A type of file that can be added to a draft, with its initial content. The file's name is also its key.
 *
 * @param id identifies it in the toolbar
 * @param text a format string; its arguments are the name, a department, and the key and type of an application field
 */
record DraftFileTemplate(String id, String suffix, String text) {

    static final DraftFileTemplate FORM = new DraftFileTemplate("FORM", ".form", """
            {
              "type": "default",
              "id": "%1$s",
              "schemaVersion": 19,
              "components": []
            }
            """);

    private static final String TABLE = """
            <?xml version="1.0" encoding="UTF-8"?>
            <definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" \
            xmlns:dmndi="https://www.omg.org/spec/DMN/20191111/DMNDI/" xmlns:dc="http://www.omg.org/spec/DMN/20180521/DC/" \
            xmlns:camunda="http://camunda.org/schema/1.0/dmn" id="%1$s-definitions" name="%1$s" \
            namespace="https://chancery.org/decisions/%1$s">
              <decision id="%1$s" name="%1$s" camunda:historyTimeToLive="P3650D">
                <decisionTable id="%1$s-table" hitPolicy="FIRST">
                  <input id="%1$s-in">
                    <inputExpression id="%1$s-expression" typeRef="%4$s"><text>%3$s</text></inputExpression>
                  </input>
            OUTPUT_AND_RULES\
                </decisionTable>
              </decision>
              <dmndi:DMNDI>
                <dmndi:DMNDiagram id="%1$s-diagram">
                  <dmndi:DMNShape id="%1$s-shape" dmnElementRef="%1$s">
                    <dc:Bounds x="160" y="100" width="180" height="80" />
                  </dmndi:DMNShape>
                </dmndi:DMNDiagram>
              </dmndi:DMNDI>
            </definitions>
            """;

    static final DraftFileTemplate DECISION = table("DECISION", """
            <output id="%1$s-out" name="outcome" typeRef="string" />
            """);

    /** A decision with two bands of a number. */
    static final DraftFileTemplate FEE = table("FEE", """
            <output id="%1$s-out" name="fee" typeRef="number" />
            <rule id="%1$s-1">
              <inputEntry id="%1$s-1-in"><text>&lt; 10</text></inputEntry>
              <outputEntry id="%1$s-1-out"><text>0</text></outputEntry>
            </rule>
            <rule id="%1$s-2">
              <inputEntry id="%1$s-2-in"><text>&gt;= 10</text></inputEntry>
              <outputEntry id="%1$s-2-out"><text>0</text></outputEntry>
            </rule>
            """);

    static final DraftFileTemplate PROCESS = new DraftFileTemplate("PROCESS", ".bpmn", """
            <?xml version="1.0" encoding="UTF-8"?>
            <bpmn:definitions xmlns:bpmn="http://www.omg.org/spec/BPMN/20100524/MODEL" \
            xmlns:bpmndi="http://www.omg.org/spec/BPMN/20100524/DI" xmlns:dc="http://www.omg.org/spec/DD/20100524/DC" \
            xmlns:camunda="http://camunda.org/schema/1.0/bpmn" id="%1$s-definitions" \
            targetNamespace="https://chancery.org/processes/%1$s">
              <bpmn:process id="%1$s" name="%1$s" isExecutable="true" camunda:historyTimeToLive="P3650D">
                <bpmn:startEvent id="%1$s-begun" />
              </bpmn:process>
              <bpmndi:BPMNDiagram id="%1$s-diagram">
                <bpmndi:BPMNPlane id="%1$s-plane" bpmnElement="%1$s">
                  <bpmndi:BPMNShape id="%1$s-begun_di" bpmnElement="%1$s-begun">
                    <dc:Bounds x="180" y="160" width="36" height="36" />
                  </bpmndi:BPMNShape>
                </bpmndi:BPMNPlane>
              </bpmndi:BPMNDiagram>
            </bpmn:definitions>
            """);

    private static final List<DraftFileTemplate> DOCUMENTS = Stream.of("certificate", "letter")
            .map(name -> new DraftFileTemplate(
                    name, PageTemplate.SUFFIX, PageTemplate.readBuiltIn(name).replace("%", "%%")))
            .toList();

    private static DraftFileTemplate table(String id, String outputAndRules) {
        return new DraftFileTemplate(id, ".dmn", TABLE.replace("OUTPUT_AND_RULES", outputAndRules.indent(6)));
    }

    /** Returns the console's own types, then the declarations for which a module has a template. */
    static List<DraftFileTemplate> all() {
        List<DraftFileTemplate> all = new ArrayList<>(List.of(FORM, DECISION, FEE, PROCESS));
        all.addAll(DOCUMENTS);
        for (String suffix : EngineModules.collect(EngineModule::declarationSuffixes)) {
            read(suffix).ifPresent(text -> all.add(new DraftFileTemplate(suffix, suffix, text)));
        }
        return all;
    }

    private static Optional<String> read(String suffix) {
        try (InputStream in = DraftFileTemplate.class.getResourceAsStream("/META-INF/chancery/template" + suffix)) {
            return in == null ? Optional.empty() : Optional.of(new String(in.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Accepts only names that need no escaping in XML or JSON. */
    static boolean isValidName(String name) {
        return name.matches("[A-Za-z][A-Za-z0-9_-]{0,39}");
    }

    String fileName(String name) {
        return name + suffix;
    }

    /** Returns the new and changed files by name, including text files. The draft's existing texts are kept. */
    Map<String, String> createFiles(String name, ModelFiles draft) {
        String department =
                ProcessEditorOptions.candidateGroups(draft).findFirst().orElse("");
        Map.Entry<String, String> input = DraftDeclarations.findApplicationFields(draft)
                .filter(field -> this != FEE || field.getValue().equals("number"))
                .findFirst()
                .orElse(Map.entry("quantity", "number"));
        Map<String, String> files = new HashMap<>(
                Map.of(fileName(name), text.formatted(name, department, input.getKey(), input.getValue())));
        if (this == PROCESS) {
            files.put(name + "_en.properties", "title=" + name + "\n");
            files.put(name + "_zh_CN.properties", "title=" + name + "\n");
        }
        files.keySet().removeAll(draft.texts().keySet());
        if (ModelFiles.isDeclaration(fileName(name))) {
            files.putAll(addTexts(name, ProcessTextFiles.ofForm(draft.with(files), fileName(name))));
        }
        return files;
    }

    private Map<String, String> addTexts(String name, ProcessTextFiles pack) {
        Map<String, Map<String, String>> added = new HashMap<>();
        pack.entriesByLanguage().forEach((language, existing) -> {
            String initial = read(suffix + "_" + language + ".properties").orElse("");
            Map<String, String> texts = new PropertiesDocument(initial.formatted(name)).texts();
            existing.forEach(entry -> texts.remove(entry.getFirst()));
            added.put(language, texts);
        });
        return pack.apply(added);
    }
}
