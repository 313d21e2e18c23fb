package org.chancery.console.documentation;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.chancery.console.documentation.StepList.Place;
import org.chancery.engine.Decision;
import org.chancery.engine.Edition;
import org.chancery.engine.ModelFiles;
import org.jsoup.nodes.DataNode;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.TextNode;

/** The self-contained documentation of one revision of a service. */
final class Manual {

    /** Corresponds to a few hundred pages. */
    private static final int MOST_ELEMENTS = 60_000;

    private static final int MOST_CHARACTERS = 1_000_000;
    private static final int MOST_RULES = 3_000;
    private static final int MOST_SHEETS = 100;

    final Words words;
    final List<Sheet> sheets = new ArrayList<>();

    /** The footer of each page: the revision and the hash of its files. */
    final List<String> foot;

    /** The document without the diagram, which is inserted before {@code #steps}. */
    final Document text = Document.createShell("");

    private final ModelFiles files;
    private final List<Model> models = new ArrayList<>();
    private final Map<String, Place> forms = new HashMap<>();
    private final Map<String, Place> decisions = new HashMap<>();

    /** @throws Unprintable if the document would be too large */
    Manual(String service, Edition edition, ModelFiles files, Words words) {
        this.files = files;
        this.words = words;
        for (String xml : files.ending(".bpmn").values()) {
            models.add(new Model(xml, models.stream().mapToInt(Model::stepCount).sum()));
        }
        String version = switch (edition) {
            case Edition.Deployed one -> words.say("version", service, String.valueOf(one.version()));
            case Edition.Drafted one -> words.say("draft", service, one.draft(), String.valueOf(one.revision()));
        };
        foot = List.of(version, words.say("hash", files.hash()));
        text.outputSettings().prettyPrint(false);
        text.expectFirst("html").attr("lang", words.locale().toLanguageTag());
        text.head().appendElement("meta").attr("charset", "utf-8");
        text.title(title(service) + " · " + version);
        text.head().appendElement("style").appendChild(new DataNode(style()));
        cover(service, edition instanceof Edition.Drafted);
        chapters();
        draw();
    }

    String html() {
        Document page = text.clone();
        page.head().appendElement("meta").attr("name", "viewport").attr("content", "width=device-width");
        page.head()
                .appendElement("style")
                .appendChild(new DataNode("@page{@bottom-left{font-size:7.5pt;content:\"%s\"}"
                                .formatted(escaped(String.join(" · ", foot)))
                        + "@bottom-right{font-size:7.5pt;content:counter(page) \" / \" counter(pages)}}"));
        for (Sheet sheet : sheets) {
            Element section = new Element("section").addClass("sheet");
            page.expectFirst("#steps").before(section);
            section.appendElement("h2").text(sheet.title());
            Svg.draw(sheet, section);
        }
        return "<!DOCTYPE html>\n" + page.outerHtml();
    }

    private String title(String service) {
        return words.own()
                .getOrDefault(
                        "title",
                        models.stream()
                                .flatMap(model -> model.find(service).stream())
                                .map(words::label)
                                .filter(name -> !name.isEmpty())
                                .findFirst()
                                .orElse(service));
    }

    private void cover(String service, boolean draft) {
        Element cover = text.body().appendElement("header");
        cover.appendElement("p").addClass("soft").text(words.say("title"));
        cover.appendElement("h1").text(title(service));
        if (draft) {
            cover.appendElement("p").addClass("draft").text(words.say("draft.warning"));
        }
        cover.appendElement("p").addClass("summary").text(words.own().getOrDefault("summary", ""));
        foot.forEach(line -> cover.appendElement("p").text(line));
    }

    /** Writes the chapters in dependency order. */
    private void chapters() {
        Element law = chapter("law");
        Element steps = chapter("steps").addClass("page");
        decisions(chapter("decisions").addClass("page"));
        forms(chapter("forms").addClass("page"));
        Laws laws = new Laws(words);
        for (Model model : models) {
            model.all("process").forEach(process -> {
                String name = words.name(process);
                steps.appendElement("h3").text(name);
                steps.appendElement("p").addClass("lines").text(words.description(process));
                laws.of(process, words.say("law.whole", Words.brief(name)));
                new StepList(model, words, laws, forms, decisions).write(steps, process);
            });
        }
        laws.write(law);
        Element listing = chapter("files");
        listing.appendElement("p").addClass("lead").text(words.say("files.about"));
        Table table = new Table(listing, List.of(words.say("files.name"), "SHA-256"), List.of(1, 2));
        files.resources()
                .keySet()
                .forEach(name -> table.row(name, ModelFiles.hash(files.texts().get(name))));
        text.select("section:has(> h2:only-child):not(#steps)").remove();
        Unprintable.ifMoreThan(MOST_ELEMENTS, text.stream().count());
        Unprintable.ifMoreThan(
                MOST_CHARACTERS,
                text.nodeStream(TextNode.class)
                        .mapToLong(node -> node.getWholeText().length())
                        .sum());
    }

    private Element chapter(String id) {
        Element chapter = text.body().appendElement("section").id(id);
        chapter.appendElement("h2").text(words.say(id));
        return chapter;
    }

    private void decisions(Element chapter) {
        List<Decision> all = Decision.in(files);
        Unprintable.ifMoreThan(
                MOST_RULES,
                all.stream().mapToLong(one -> 1 + one.rules().size()).sum());
        int number = 0;
        for (Decision decision : all) {
            String title = words.say("decision.number", ++number, decision.title(words.own()));
            decisions.putIfAbsent(decision.id(), new Place("decision-" + number, Words.brief(title)));
            chapter.appendElement("h3").id("decision-" + number).text(title);
            new DecisionPrint(decision, words).write(chapter);
        }
    }

    /** Writes the forms in step order, naming each after the first step that uses it. */
    private void forms(Element chapter) {
        Map<String, FormPrint> left = new LinkedHashMap<>();
        files.ending(".form").forEach((name, content) -> {
            FormPrint form = FormPrint.read(name, content, words);
            left.put(left.containsKey(form.key()) ? name : form.key(), form);
        });
        models.stream()
                .flatMap(model -> model.all("process").flatMap(process -> model.steps(process).stream()))
                .filter(step -> left.containsKey(step.get("formRef")))
                .forEach(step -> form(chapter, left.remove(step.get("formRef")), words.name(step)));
        left.values().forEach(form -> form(chapter, form, form.key()));
    }

    private void form(Element chapter, FormPrint form, String name) {
        int number = chapter.getElementsByTag("h3").size() + 1;
        String title = words.say("form.number", number, Words.brief(name));
        forms.putIfAbsent(form.key(), new Place("form-" + number, title));
        chapter.appendElement("h3").id("form-" + number).text(title);
        form.write(chapter);
    }

    private void draw() {
        for (Model model : models) {
            Optional<Part> first = model.all("process").findFirst();
            Unprintable.ifMoreThan(MOST_SHEETS, model.all("BPMNPlane").count());
            model.all("BPMNPlane").forEach(plane -> {
                String name = model.find(plane.get("bpmnElement"))
                        .filter(part -> !part.kind().equals("collaboration"))
                        .or(() -> first)
                        .map(words::name)
                        .orElse("");
                sheets.addAll(Sheet.of(Words.brief(name), Drawing.of(model, plane, words), words));
                Unprintable.ifMoreThan(MOST_SHEETS, sheets.size());
                Unprintable.ifMoreThan(
                        MOST_ELEMENTS,
                        sheets.stream().mapToInt(sheet -> sheet.ink().size()).sum());
            });
        }
        if (sheets.isEmpty()) {
            text.expectFirst("header").appendElement("p").text(words.say("diagram.none"));
        }
    }

    /** Escapes every character for use in a CSS string. */
    private static String escaped(String line) {
        return line.codePoints().mapToObj("\\%06x"::formatted).collect(Collectors.joining());
    }

    private static String style() {
        try (InputStream css = Manual.class.getResourceAsStream("manual.css")) {
            return new String(css.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
