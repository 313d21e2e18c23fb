package org.chancery.features.appointments.engine;

import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.spi.form.FormField;
import org.chancery.engine.spi.model.DeploymentExtension.Pack;
import org.chancery.engine.spi.model.DeploymentExtension.Task;
import org.chancery.engine.spi.model.ProcessMetadata;
import org.chancery.features.appointments.Office;

/** Checks the offices and visit steps of a pack, and stores its offices. */
record OfficeDeployer(OfficeRepository offices, Pack pack) {

    private static final int MAX_TEXT_LENGTH = 200;

    List<Finding> check() {
        List<Finding> findings = new ArrayList<>();
        for (String file : pack.files().filterBySuffix(Office.SUFFIX).keySet()) {
            try {
                offices.findOwner(parse(file).id())
                        .filter(owner -> !pack.processes().contains(owner))
                        .ifPresent(owner ->
                                findings.add(new Finding(file, "", "visit.office-owned", Map.of("name", owner))));
            } catch (NotPermitted invalid) {
                findings.add(new Finding(file, "", invalid.code(), invalid.details()));
            }
        }
        for (Task task : pack.tasks()) {
            if (task.template() instanceof VisitTask visit) {
                findError(task, visit)
                        .ifPresent(code -> findings.add(
                                new Finding(task.file(), task.element(), code, Map.of("name", visit.office()))));
            }
        }
        return findings;
    }

    private Optional<String> findError(Task task, VisitTask visit) {
        if (!pack.files().texts().containsKey(visit.office() + Office.SUFFIX)
                && offices.findOwner(visit.office()).isEmpty()) {
            return Optional.of("visit.step-office");
        }
        if (task.sharded()) {
            return Optional.of("visit.step-sharded");
        }
        // Only a step that waits for the applicant becomes their next action (invariant I13).
        boolean told = ProcessMetadata.of(pack.files(), task.process()).stream()
                .flatMap(process -> process.steps().values().stream())
                .filter(step -> !visit.waits() || step.id().equals(task.element()))
                .anyMatch(step -> step.waitsFor().equals(Optional.of(FormField.APPLICANT)));
        return told ? Optional.empty() : Optional.of(visit.waits() ? "visit.step-waits" : "visit.step-unused");
    }

    void deploy() {
        pack.processes().forEach(offices::retireAll);
        pack.files().filterBySuffix(Office.SUFFIX).forEach((file, text) -> offices.save(parse(file), process(), text));
    }

    private String process() {
        return pack.processes().stream().findFirst().orElse("");
    }

    private Office parse(String file) {
        String id = file.substring(0, file.length() - Office.SUFFIX.length());
        return OfficeParser.parse(
                id, pack.files().texts().get(file), texts("office." + id), texts("office." + id + ".address"), true);
    }

    private Map<String, String> texts(String key) {
        return Stream.of(OfficeRepository.CHINESE, OfficeRepository.ENGLISH)
                .collect(Collectors.toMap(language -> language, language -> text(key, language)));
    }

    private String text(String key, String language) {
        String bundle = process() + "_" + language.replace('-', '_') + ".properties";
        NotPermitted missing = new NotPermitted("visit.office-text", Map.of("name", key, "file", bundle));
        Properties texts = new Properties();
        try {
            texts.load(new StringReader(pack.files().texts().getOrDefault(bundle, "")));
        } catch (IOException | IllegalArgumentException malformed) {
            throw missing;
        }
        return Optional.ofNullable(texts.getProperty(key))
                .filter(text -> !text.isBlank() && text.length() <= MAX_TEXT_LENGTH)
                .orElseThrow(() -> missing);
    }
}
