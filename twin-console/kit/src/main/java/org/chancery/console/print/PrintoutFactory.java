package org.chancery.console.print;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.chancery.console.account.DisplayNameResolver;
import org.chancery.console.form.FieldValueFormatter;
import org.chancery.console.shell.MessageBundles;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.console.shell.OfficeProperties;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.printing.DocumentContent;
import org.chancery.engine.api.printing.DocumentContent.LetterDetails;
import org.chancery.engine.api.printing.PrintService;
import org.chancery.engine.api.printing.PrintService.LetterKind;
import org.chancery.printing.PageTemplate;
import org.chancery.printing.PrintValue;
import org.springframework.stereotype.Component;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** Chooses a document's template, and words its values. Thread-safe. */
@Component
public record PrintoutFactory(
        Engine engine,
        MessageBundles messages,
        ModelTextCache texts,
        DisplayNameResolver people,
        OfficeProperties office) {

    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .build();

    /** Returns the wording of a deployed version of a service. */
    public DocumentWording wording(String definitionId) {
        return new DocumentWording(messages, locale -> texts.get(definitionId, locale));
    }

    /** Uses the templates and texts of the document's version. */
    public Printout create(DocumentContent content) {
        PrintService service = engine.service(PrintService.class);
        return create(
                content,
                wording(content.definitionId()),
                type -> service.findTemplate(content.definitionId(), type),
                this::name);
    }

    /**
     * Returns a person's or a company's name. One that a citizen has only typed says so, because it can be any text.
     *
     * @throws EngineException.NotPermitted if it cannot be read, because no document may get a placeholder instead
     */
    public PrintValue name(String personId) {
        PrintValue name = DocumentWording.inBoth(locale -> people.name(personId, locale)
                .orElseThrow(() -> new EngineException.NotPermitted("print.no-name", Map.of())));
        boolean typed = engine.accounts()
                .findByPersonId(personId)
                .filter(account ->
                        account.access().isCitizen() && account.profile().assurance() == UserAccount.AssuranceLevel.LOW)
                .isPresent();
        return typed ? new DocumentWording(messages, locale -> Map.of()).message("print.unverified-name", name) : name;
    }

    /**
     * @param templates finds a template's source by type
     * @param names returns the name of a letter's applicant
     */
    public Printout create(
            DocumentContent content,
            DocumentWording words,
            Function<String, Optional<String>> templates,
            Function<String, PrintValue> names) {
        String builtIn = content.letter().isPresent() ? PrintService.LETTER_TEMPLATE : "certificate";
        String template = templates
                .apply(content.type())
                .or(() -> content.letter().flatMap(_ -> templates.apply(builtIn)))
                .orElseGet(() -> PageTemplate.readBuiltIn(builtIn));
        Map<String, PrintValue> values = new LinkedHashMap<>();
        List<PrintValue> rows = new ArrayList<>();
        PrintValue text = PrintValue.of("");
        if (content.letter().isPresent()) {
            LetterDetails letter = content.letter().get();
            values.putAll(describe(content, letter, words));
            values.put(
                    "applicantName",
                    content.fields().stream()
                            .filter(field -> field.key().equals(PrintService.ADDRESSEE_FIELD))
                            .flatMap(field -> field.value().stream())
                            .map(name -> PrintValue.of(name.toString()))
                            .findFirst()
                            .orElseGet(() -> names.apply(letter.applicant())));
            rows.addAll(listFacts(content, letter, words));
            text = words.message(
                    "document." + content.type() + ".text",
                    values.get("serviceName"),
                    PrintValue.of(letter.appliedOn()));
        } else {
            content.fields()
                    .forEach(field -> values.put(field.key(), words.field(field.key(), field.label(), field.value())));
            rows.addAll(values.values());
        }
        values.put(
                "allFields",
                PrintValue.ofRows(rows.stream().map(row -> Map.of("value", row)).toList()));
        values.put("documentTitle", words.title(content.type()));
        values.put("documentText", words.text("document." + content.type() + ".text", text));
        values.put("issuingOffice", PrintValue.of(office.nameZh(), office.nameEn()));
        values.put("issuingDepartment", words.department(content.department()));
        values.put("issueDate", PrintValue.of(content.issuedOn()));
        Printout printout = new Printout(content, template, values, "", "");
        if (content.letter().filter(LetterDetails::replaced).isPresent()) {
            return printout.withWarning(words.message("letter.replaced"));
        }
        return content.isComplete() ? printout : printout.withWarning(words.message("print.incomplete"));
    }

    private static Map<String, PrintValue> describe(
            DocumentContent content, LetterDetails letter, DocumentWording words) {
        LetterKind kind = letter.letter().kind();
        boolean adverse =
                kind.isDecision() && kind != LetterKind.RESULT && letter.status() != CaseService.Status.GRANTED;
        List<PrintValue> laws = letter.legalBasis().stream()
                .filter(_ -> kind.isDecision() || kind == LetterKind.NOTICE)
                .map(law -> words.text("law." + law, PrintValue.of(law)))
                .toList();
        return Map.of(
                "documentNumber",
                words.message(
                        "document." + content.type() + ".number",
                        PrintValue.of(Integer.toString(content.issuedOn().getYear())),
                        PrintValue.of(
                                content.caseNumber() + "-" + letter.letter().number())),
                "caseNumber",
                PrintValue.of(content.caseNumber()),
                "serviceName",
                words.text("title", PrintValue.of(content.caseNumber())),
                "legalBasis",
                DocumentWording.join(laws, PrintValue.of("；", "; ")),
                "appealText",
                adverse ? words.text("appeal", words.message("case.appeal.text")) : PrintValue.of(""));
    }

    /** Returns the rows of a letter's table: its case, its outcome or deadline, and the fields that explain it. */
    private static List<PrintValue> listFacts(DocumentContent content, LetterDetails letter, DocumentWording words) {
        LetterKind kind = letter.letter().kind();
        List<PrintValue> rows = new ArrayList<>();
        rows.add(DocumentWording.labelled(PrintValue.of(content.caseNumber()), words.message("letter.case")));
        if (kind.isDecision()) {
            rows.add(DocumentWording.labelled(
                    words.text("outcome." + letter.status(), words.message("status." + letter.status())),
                    words.message("letter.outcome")));
        }
        if (kind.isDecision() || letter.status() == CaseService.Status.SUPPLEMENT_ASKED) {
            Optional.of(words.text("status." + letter.status(), PrintValue.of("")))
                    .filter(text -> !text.chinese().isEmpty())
                    .ifPresent(text -> rows.add(DocumentWording.labelled(text, words.message("letter.meaning"))));
        }
        for (DocumentContent.Field field : content.fields()) {
            if (field.key().equals(PrintService.ADDRESSEE_FIELD)) {
                continue;
            }
            String problem = "problem." + field.key() + ".";
            String value = field.value().map(Object::toString).orElse("");
            Map<String, String> pack = words.pack().apply(MessageBundles.CHINESE);
            PrintValue worded =
                    words.field(field.key(), field.label(), field.value().map(PrintoutFactory::parse));
            if (field.key().equals(PrintService.NOTICE_FIELD)
                    && field.value().orElseThrow() instanceof Map<?, ?> texts) {
                rows.add(DocumentWording.labelled(
                        PrintValue.of((String) texts.get("zh-CN"), (String) texts.get("en")),
                        words.message("letter.meaning")));
            } else if (pack.containsKey(problem + value)) {
                rows.add(DocumentWording.labelled(
                        words.text(problem + value, worded), words.message("letter.correction")));
            } else if (field.key().equals(PrintService.REQUEST_FIELD)) {
                rows.add(DocumentWording.labelled(
                        worded, words.message("letter.request", words.department(field.label()))));
            } else if (pack.keySet().stream().noneMatch(key -> key.startsWith(problem))) { // else the check has passed
                rows.add(worded);
            }
        }
        letter.due()
                .ifPresent(day ->
                        rows.add(DocumentWording.labelled(PrintValue.of(day), words.message("letter.due." + kind))));
        return rows;
    }

    /** A case's fields are numbers or texts, in which a list is JSON. */
    private static Object parse(Object value) {
        if (value instanceof BigDecimal number) {
            return FieldValueFormatter.formatNumber(number.toPlainString());
        }
        String text = value.toString();
        try {
            return text.matches("\\d{4}-\\d\\d-\\d\\d")
                    ? LocalDate.parse(text)
                    : text.startsWith("[") ? JSON.readValue(text, List.class) : text;
        } catch (DateTimeParseException | JacksonException plainText) {
            return text;
        }
    }
}
