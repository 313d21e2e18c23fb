package org.chancery.engine.conformance;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.model.ModelRuleChecker;
import org.operaton.bpm.engine.ProcessEngineException;

/** Validates one third-party file, deploys it with its dependencies and runs random walks on it. */
final class ThirdPartyModelRunner {

    /**
     * Rules that only our services need: task assignment, forms and decision result mapping. They do not affect which
     * path a case may take.
     */
    private static final Set<String> SERVICE_ONLY_RULES = Set.of(
            "model.no-group",
            "model.group",
            "model.assignee",
            "model.performer",
            "model.no-form",
            "model.form-key",
            "model.missing-form",
            "model.decision-result");

    private static final int MAX_CALL_DEPTH = 5;

    private final ThirdPartyModelIndex models;
    private final RandomCaseWalker walker;
    private final ThirdPartyModelReport report;

    ThirdPartyModelRunner(ThirdPartyModelIndex models, RandomCaseWalker walker, ThirdPartyModelReport report) {
        this.models = models;
        this.walker = walker;
        this.report = report;
    }

    void run(Path file, int walks, Random random) throws Exception {
        report.files++;
        try {
            Optional<AdaptedThirdPartyModel> model = read(file);
            if (model.isEmpty()) {
                report.recordRejection("no XML");
                return;
            }
            List<String> processes = deploy(file, model.get(), 0);
            if (processes.isEmpty()) {
                return;
            }
            boolean ran = false;
            for (String process : processes) {
                for (int i = 0; i < walks; i++) {
                    ran |= walk(file, model.get(), process, random);
                }
            }
            report.recordDeployment(ran);
        } finally {
            walker.undeploy();
        }
    }

    private static Optional<AdaptedThirdPartyModel> read(Path file) throws Exception {
        try {
            return Optional.of(new AdaptedThirdPartyModel(Files.readAllBytes(file)));
        } catch (org.xml.sax.SAXException e) {
            return Optional.empty();
        }
    }

    /** Deploys the called processes first. */
    private List<String> deploy(Path file, AdaptedThirdPartyModel model, int depth) throws Exception {
        for (String called : model.calledProcesses()) {
            Optional<Path> holder = models.findProcess(called, file);
            if (depth < MAX_CALL_DEPTH && holder.isPresent() && !walker.isDeployed(called)) {
                Optional<AdaptedThirdPartyModel> other = read(holder.get());
                if (other.isPresent()) {
                    deploy(holder.get(), other.get(), depth + 1);
                }
            }
        }
        Map<String, byte[]> resources = new LinkedHashMap<>();
        resources.put("model.bpmn", model.text());
        for (String decision : model.decisions()) {
            Optional<Path> holder = models.findDecision(decision, file);
            if (holder.isPresent()) {
                resources.put(decision + ".dmn", Files.readAllBytes(holder.get()));
            }
        }
        List<Finding> findings = new ModelRuleChecker(Set.of(), Map.of())
                .check(resources, walker::isDeployed).stream()
                        .filter(found -> !SERVICE_ONLY_RULES.contains(found.code()))
                        .toList();
        if (!findings.isEmpty()) {
            if (depth == 0) {
                report.recordRejection(
                        new TreeSet<>(findings.stream().map(Finding::code).toList()));
            }
            return List.of();
        }
        try {
            List<String> processes = walker.deploy(resources);
            if (processes.isEmpty() && depth == 0) {
                report.recordRejection("no process that may run");
            }
            return processes;
        } catch (ProcessEngineException e) {
            if (depth == 0) {
                report.recordRejection("by Operaton's own parser");
            }
            return List.of();
        }
    }

    private boolean walk(Path file, AdaptedThirdPartyModel model, String process, Random random) {
        Map<String, Object> values = new HashMap<>(model.randomValues(random));
        RandomCaseWalker.Walk walk = walker.walk(
                process,
                values,
                model.codes("error", "errorCode"),
                model.codes("escalation", "escalationCode"),
                random);
        List<CaseConformance> results = walker.newResults();
        report.recordWalk(models.name(file), values, walk, results);
        walker.clear();
        return walk.started();
    }
}
