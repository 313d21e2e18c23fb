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
import org.chancery.engine.EngineModule;
import org.chancery.engine.EngineModules;
import org.chancery.engine.ModelFiles;

/**
 * A type of file that can be added to a draft, with its initial content. The file's name is also its key.
 *
 * @param id identifies it in the toolbar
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

    static final DraftFileTemplate DECISION = new DraftFileTemplate("DECISION", ".dmn", """
            <?xml version="1.0" encoding="UTF-8"?>
            <definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" \
            xmlns:dmndi="https://www.omg.org/spec/DMN/20191111/DMNDI/" xmlns:dc="http://www.omg.org/spec/DMN/20180521/DC/" \
            xmlns:camunda="http://camunda.org/schema/1.0/dmn" id="%1$s-definitions" name="%1$s" \
            namespace="https://chancery.org/decisions/%1$s">
              <decision id="%1$s" name="%1$s" camunda:historyTimeToLive="P3650D">
                <decisionTable id="%1$s-table" hitPolicy="FIRST">
                  <input id="%1$s-in">
                    <inputExpression id="%1$s-expression" typeRef="string"><text>organisation</text></inputExpression>
                  </input>
                  <output id="%1$s-out" name="outcome" typeRef="string" />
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

    /** Returns the console's own types, then the declarations for which a module has a template. */
    static List<DraftFileTemplate> all() {
        List<DraftFileTemplate> all = new ArrayList<>(List.of(FORM, DECISION, PROCESS));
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
        Map<String, String> files = new HashMap<>(Map.of(fileName(name), text.formatted(name, department)));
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
