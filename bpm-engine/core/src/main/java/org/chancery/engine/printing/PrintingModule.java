package org.chancery.engine.printing;

import java.sql.Connection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.api.module.EngineModules;
import org.chancery.engine.api.printing.DocumentContent;
import org.chancery.engine.api.printing.PrintService;
import org.chancery.engine.api.printing.PrintService.LetterKind;
import org.chancery.engine.spi.model.DeploymentExtension;
import org.chancery.engine.spi.module.ModuleContext;
import org.chancery.engine.spi.module.ServiceExtension;
import org.chancery.engine.spi.scenario.ScenarioContext;
import org.chancery.engine.spi.scenario.ScenarioExtension;
import org.chancery.printing.PageTemplate;
import org.chancery.printing.PrintException;

/** Provides the {@link PrintService}, and checks a pack's document templates. */
public final class PrintingModule implements ServiceExtension, DeploymentExtension, ScenarioExtension {

    @Override
    public String id() {
        return "printing";
    }

    @Override
    public void register(ModuleContext context) {
        DefaultPrintService service = new DefaultPrintService(context);
        context.services().register(PrintService.class, service);
        context.leaderTasks().add(service::closeIncidents);
    }

    @Override
    public Map<String, Set<String>> findDocumentFields(Connection connection, Pack pack) {
        return Stream.concat(
                        Stream.of(PrintService.LETTER_TEMPLATE),
                        Stream.of(LetterKind.values()).map(LetterKind::type))
                .collect(Collectors.toMap(type -> type, type -> PrintService.LETTER_FIELDS));
    }

    @Override
    public List<Finding> check(Connection connection, Pack pack) {
        SortedMap<String, String> templates = pack.files().filterBySuffix(PageTemplate.SUFFIX);
        if (templates.isEmpty()) {
            return List.of();
        }
        Map<String, Set<String>> fieldsByFile = new TreeMap<>();
        for (DeploymentExtension module : EngineModules.implementing(DeploymentExtension.class)) {
            module.findDocumentFields(connection, pack)
                    .forEach((type, fields) -> fieldsByFile.put(type + PageTemplate.SUFFIX, fields));
        }
        return templates.entrySet().stream()
                .flatMap(file -> fieldsByFile.containsKey(file.getKey())
                        ? check(file.getKey(), file.getValue(), fieldsByFile.get(file.getKey()))
                        : Stream.of(new Finding(
                                file.getKey(),
                                "",
                                "print.unused",
                                Map.of("detail", String.join(", ", fieldsByFile.keySet())))))
                .toList();
    }

    private static Stream<Finding> check(String file, String source, Set<String> fields) {
        try {
            String known = String.join(", ", new TreeSet<>(fields));
            return new PageTemplate(source)
                    .findUnknown(fields).stream()
                            .map(name -> new Finding(
                                    file, "", "print.unknown-field", Map.of("detail", name, "known", known)));
        } catch (PrintException invalid) {
            return Stream.of(new Finding(file, "", invalid.code(), Map.of("detail", invalid.detail())));
        }
    }

    @Override
    public List<Sentence> sentences() {
        return List.of();
    }

    @Override
    public List<DocumentContent> listDocuments(ScenarioContext scenario) {
        PrintService service = scenario.service(PrintService.class);
        return service.listLetters(scenario.applicant(), scenario.caseNumber()).stream()
                .map(letter -> service.readLetter(scenario.applicant(), scenario.caseNumber(), letter.number()))
                .toList();
    }
}
