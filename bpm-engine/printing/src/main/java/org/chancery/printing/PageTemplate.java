package org.chancery.printing;

import com.samskivert.mustache.Mustache;
import com.samskivert.mustache.MustacheException;
import com.samskivert.mustache.Template;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.chancery.printing.PrintException.Reason;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Attribute;
import org.jsoup.nodes.Element;
import org.jspecify.annotations.Nullable;

/**
 * An HTML page with CSS and Mustache tags; see {@code docs/reference/document-templates.md}. It can read only the values
 * that it is given, and a value never becomes markup. Thread-safe.
 */
public final class PageTemplate {

    public static final String SUFFIX = ".html";

    /** What every document provides, besides its own fields. */
    public static final Set<String> COMMON_NAMES = Set.of(
            "documentTitle",
            "documentText",
            "issuingOffice",
            "issuingDepartment",
            "issueDate",
            "checkAddress",
            "allFields",
            "value");

    private static final Set<String> ELEMENTS =
            Set.of(("html head body title meta style div span p h1 h2 h3 h4 header footer section"
                            + " table caption colgroup col thead tbody tfoot tr th td ul ol li b strong i em u small sub sup br hr img")
                    .split(" "));

    private static final Set<String> ATTRIBUTES = Set.of(
            "class", "id", "style", "lang", "charset", "colspan", "rowspan", "span", "src", "alt", "width", "height");
    private static final Pattern IMAGE = Pattern.compile("data:image/(png|jpeg);base64,[A-Za-z0-9+/=\\s]*");
    /** The renderer fetches nothing whatever this misses. Checking here tells the analyst why. */
    private static final Pattern FETCHING_CSS =
            Pattern.compile("(?i)@import|@font-face|url\\((?!\\s*['\"]?data:image/(png|jpeg);)");

    /** Unescaped values, partials, inheritance and other delimiters. */
    private static final Pattern FORBIDDEN_TAG = Pattern.compile("\\{\\{\\s*[{&><$=]");

    private static final int MAX_TEMPLATE_LENGTH = 500_000;
    private static final int MAX_PAGE_LENGTH = 1_000_000;
    private static final int MAX_TAGS = 1000;
    private static final int MAX_LOOKUPS = 100_000;

    private final String source;
    private final List<String> names = new ArrayList<>();

    /** @throws PrintException if the template is invalid, too large, or uses what is forbidden */
    public PageTemplate(String source) {
        this.source = source;
        if (source.length() > MAX_TEMPLATE_LENGTH || source.split("\\{\\{", -1).length > MAX_TAGS) {
            throw new PrintException(Reason.TOO_LARGE, "");
        }
        FORBIDDEN_TAG.matcher(source).results().forEach(tag -> forbid(tag.group()));
        checkMarkup(source);
        compile(new ValueCollector()).visit(new NameVisitor());
    }

    /** Returns the source of a template that comes with Chancery: {@code certificate} or {@code letter}. */
    public static String readBuiltIn(String name) {
        return readResource(name + SUFFIX);
    }

    static String readResource(String file) {
        try (InputStream in = PageTemplate.class.getResourceAsStream(file)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Also runs on the filled page, because a section can hide markup from the first check. */
    private static void checkMarkup(String html) {
        for (Element element : Jsoup.parse(html).child(0).getAllElements()) {
            if (!ELEMENTS.contains(element.normalName())) {
                forbid("<" + element.normalName() + ">");
            }
            if (element.nameIs("style")) {
                checkStyle(element.data());
            }
            for (Attribute attribute : element.attributes()) {
                if (!ATTRIBUTES.contains(attribute.getKey())
                        || attribute.getKey().equals("src")
                                && !IMAGE.matcher(attribute.getValue()).matches()) {
                    forbid(attribute.getKey() + "=");
                }
                checkStyle(attribute.getValue());
            }
        }
    }

    /** A value in a style or an attribute would let an applicant restyle their own document. */
    private static void checkStyle(String css) {
        FETCHING_CSS.matcher(css).results().forEach(found -> forbid(found.group()));
        if (css.contains("{{")) {
            forbid(css.substring(css.indexOf("{{")).lines().findFirst().orElseThrow());
        }
    }

    private static void forbid(String what) {
        throw new PrintException(Reason.FORBIDDEN, what.substring(0, Math.min(what.length(), 60)));
    }

    private Template compile(ValueCollector values) {
        try {
            return Mustache.compiler()
                    .defaultValue("")
                    .emptyStringIsFalse(true)
                    .withCollector(values)
                    .compile(source);
        } catch (MustacheException e) {
            throw new PrintException(Reason.SYNTAX, String.valueOf(e.getMessage()));
        }
    }

    /**
     * Returns the tags that name neither one of these fields nor a common value, or that have an unknown format.
     *
     * @param fields with the fields of their rows
     */
    public List<String> findUnknown(Set<String> fields) {
        return names.stream()
                .filter(name -> {
                    String[] parts = name.split("\\.", 2);
                    return !fields.contains(parts[0]) && !COMMON_NAMES.contains(parts[0])
                            || parts.length > 1 && !PrintValue.FORMATS.contains(parts[1]);
                })
                .distinct()
                .toList();
    }

    /**
     * Returns the page with these values. A name without a value prints nothing.
     *
     * @throws PrintException if the page gets too long, or contains what is forbidden
     */
    public String fill(Map<String, PrintValue> values) {
        StringWriter page = new StringWriter() {
            @Override
            public void write(String text) {
                append((CharSequence) text);
            }

            @Override
            public StringWriter append(CharSequence text) {
                if (getBuffer().append(text).length() > MAX_PAGE_LENGTH) {
                    throw new PrintException(Reason.TOO_LARGE, "");
                }
                return this;
            }
        };
        try {
            compile(new ValueCollector()).execute(values, page);
        } catch (MustacheException e) {
            throw e.getCause() instanceof PrintException cause
                    ? cause
                    : new PrintException(Reason.SYNTAX, e.getMessage());
        }
        checkMarkup(page.toString());
        return page.toString();
    }

    /** Reads only maps and {@link PrintValue}s, without the library's reflection. Counts its work, for one page. */
    private static final class ValueCollector implements Mustache.Collector {

        private int lookups;

        @Override
        public @Nullable Iterator<?> toIterator(Object value) {
            if (value instanceof PrintValue list) {
                count(list.rows().size());
                // A single value runs its section once, without hiding a field that is named like a format.
                return (list.isEmpty() || !list.rows().isEmpty() ? list.rows() : List.of(Map.of())).iterator();
            }
            return value instanceof Iterable<?> missing ? missing.iterator() : null; // an unknown name is an empty list
        }

        @Override
        public Mustache.VariableFetcher createFetcher(Object context, String name) {
            return (parent, member) -> {
                count(1);
                return switch (parent) {
                    case Map<?, ?> map when map.containsKey(member) -> map.get(member);
                    case PrintValue value when PrintValue.FORMATS.contains(member) -> value.format(member);
                    default -> Template.NO_FETCHER_FOUND;
                };
            };
        }

        private void count(int work) {
            lookups += work;
            if (lookups > MAX_LOOKUPS) {
                throw new PrintException(Reason.TOO_LARGE, "");
            }
        }

        @Override
        public <K, V> Map<K, V> createFetcherCache() {
            return new ConcurrentHashMap<>();
        }
    }

    private final class NameVisitor implements Mustache.Visitor {

        @Override
        public void visitText(String text) {
            // it has no names
        }

        @Override
        public void visitVariable(String name) {
            names.add(name);
        }

        @Override
        public boolean visitInclude(String name) {
            return false; // forbidden
        }

        @Override
        public boolean visitSection(String name) {
            return names.add(name);
        }

        @Override
        public boolean visitInvertedSection(String name) {
            return names.add(name);
        }
    }
}
