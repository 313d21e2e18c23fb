package org.chancery.engine.message;

import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.deployment.DefaultModelService;
import org.chancery.engine.operaton.CommandTransactionRunner;
import org.chancery.engine.spi.form.FormField;
import org.chancery.engine.spi.model.DeploymentExtension;
import org.chancery.engine.spi.model.ProcessMetadata;
import org.chancery.engine.spi.template.TaskTemplate;
import org.chancery.engine.spi.template.TemplateExtension;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.operaton.bpm.engine.impl.context.Context;

/** Provides {@code ${openCase}}, and checks its tasks against the services that they open. */
public final class OpenCaseModule implements TemplateExtension, DeploymentExtension {

    @Override
    public String id() {
        return "openings";
    }

    @Override
    public List<TaskTemplate> taskTemplates() {
        return List.of(OpenCaseTask.TEMPLATE);
    }

    @Override
    public List<Finding> check(Connection connection, Pack pack) {
        List<Finding> findings = new ArrayList<>();
        for (Task task : pack.tasks()) {
            if (task.template() instanceof OpenCaseTask open) {
                BiConsumer<String, String> report = (code, name) -> findings.add(new Finding(
                        task.file(), task.element(), code, Map.of("service", open.service(), "name", name)));
                boolean hasApplicant = ProcessMetadata.of(pack.files(), task.process())
                        .filter(ProcessMetadata::exOfficio)
                        .isEmpty();
                Optional<OpeningTarget> target = findTarget(pack, open.service());
                if (target.isEmpty()) {
                    report.accept("model.open-service", "");
                } else if (!target.get().accepts(task.process(), hasApplicant)) {
                    report.accept("model.open-refused", task.process());
                } else {
                    checkFields(pack, open, target.get(), report);
                }
            }
        }
        return findings;
    }

    private static Optional<OpeningTarget> findTarget(Pack pack, String service) {
        if (pack.processes().contains(service)) {
            return ProcessMetadata.of(pack.files(), service)
                    .map(process -> OpeningTarget.of(service, process, pack.forms()::get));
        }
        ProcessEngineConfigurationImpl engine = Context.getProcessEngineConfiguration();
        DefaultModelService models =
                new DefaultModelService(engine.getProcessEngine(), new CommandTransactionRunner(engine));
        try {
            return pack.files()
                    .manifest()
                    .filter(manifest -> manifest.services().contains(service))
                    .map(manifest -> OpeningTarget.of(models, models.requireLatestActive(service)));
        } catch (EngineException.NotFound missing) {
            return Optional.empty();
        }
    }

    private static void checkFields(
            Pack pack, OpenCaseTask task, OpeningTarget target, BiConsumer<String, String> report) {
        Map<String, String> mapped = new TreeMap<>(task.fields());
        mapped.putAll(task.personalFields());
        mapped.forEach((key, variable) -> {
            Optional<FormField> field = target.form().field(key).filter(target::takes);
            if (field.isEmpty()) {
                report.accept("model.open-field", key);
            } else if (task.personalFields().containsKey(key)
                    && !(field.get().personal() && field.get().subject().equals(subjectOf(pack, variable)))) {
                report.accept("model.open-privacy", key);
            }
        });
        target.form().fields().stream()
                .filter(field -> target.takes(field) && !mapped.containsKey(field.key()))
                .filter(field -> target.process().exOfficio()
                        || field.limits().required()
                                && !(field.takesFiles() && field.personal())
                                && field.limits().hiddenIf().isEmpty())
                .forEach(field -> report.accept("model.open-required", field.key()));
    }

    /** A copy must keep its subject, or erasing that person would miss it. A computed value counts as the applicant's. */
    private static String subjectOf(Pack pack, String variable) {
        return pack.forms().values().stream()
                .flatMap(form -> form.field(variable).stream())
                .filter(FormField::takesPersonal)
                .map(FormField::subject)
                .findFirst()
                .orElse(FormField.APPLICANT);
    }
}
