package org.chancery.features.appointments;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.node.EngineServices;
import org.chancery.engine.fixtures.CompactBpmn;
import org.chancery.engine.fixtures.TestActors;

/** A service that waits until its applicant has booked a visit, and five offices of the department {@code amr}. */
final class InspectionPack {

    static final String BPMN = """
            <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
              xmlns:camunda="http://camunda.org/schema/1.0/bpmn" targetNamespace="t" id="d">
              <process id="inspection" name="Inspection" isExecutable="true">[retentionDays=1]
                <startEvent id="applied" FORM(apply)/>
                <serviceTask id="book" name="Book a visit" camunda:delegateExpression="${bookVisit}">
                  [visitOffice=hall;waitsFor=applicant]</serviceTask>
                <userTask id="inspect" name="Inspect" camunda:candidateGroups="amr" FORM(result)/>
                <endEvent id="done"/>
                FLOWS(applied book inspect done)
              </process>
            </definitions>""";

    static final String OFFICE = """
            {"id": "ID", "components": [], "office": {"department": "amr", "phone": "12345",
              "hours": {"workingDays": ["09:00-17:00"]}, "slotMinutes": 30, "capacity": 1, "daysAhead": 60}}""";

    private static final List<String> OFFICES = List.of("hall", "north", "south", "east", "west");

    private InspectionPack() {}

    static Map<String, byte[]> files() {
        return files(Map.of());
    }

    /** @param changes the files to add or replace; an empty text removes one */
    static Map<String, byte[]> files(Map<String, String> changes) {
        Map<String, String> files = new HashMap<>();
        StringBuilder texts = new StringBuilder("title=Inspection\nfield.site=Site\nfield.note=Note\n");
        for (String office : OFFICES) {
            files.put(office + ".office", OFFICE.replace("ID", office));
            texts.append("office.%1$s=%1$s\noffice.%1$s.address=1 %1$s road\n".formatted(office));
        }
        files.put("inspection.bpmn", BPMN);
        files.put("apply.form", form("apply", "site"));
        files.put("result.form", form("result", "note"));
        files.put("inspection_en.properties", texts.toString());
        files.put("inspection_zh_CN.properties", texts.toString());
        files.putAll(changes);
        files.values().removeIf(String::isEmpty);
        files.replaceAll((name, text) -> name.endsWith(".bpmn") ? CompactBpmn.expand(text) : text);
        return ModelFiles.of(files).resources();
    }

    private static String form(String id, String field) {
        return """
                {"id": "%s", "components": [{"type": "textfield", "key": "%s", "properties": {"privacy": "public"}}]}""".formatted(id, field);
    }

    static String apply(EngineServices engine, Actor applicant) {
        return engine.cases()
                .start(
                        applicant,
                        "inspection",
                        Map.of("site", "yard"),
                        UUID.randomUUID().toString());
    }

    /** Returns the free slots that are at least two days away, so that none begins while a test runs. */
    static List<Instant> laterSlots(AppointmentService visits, String office) {
        Instant earliest = Instant.now().plus(Duration.ofDays(2));
        return visits.freeSlots(TestActors.FOUNDER, office).stream()
                .filter(earliest::isBefore)
                .toList();
    }
}
