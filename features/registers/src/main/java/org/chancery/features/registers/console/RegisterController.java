package org.chancery.features.registers.console;

import static org.chancery.features.registers.console.RegistersConsoleModule.reader;

import com.vaadin.flow.server.auth.AnonymousAllowed;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import jakarta.annotation.security.PermitAll;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.chancery.console.shell.DownloadResponses;
import org.chancery.engine.api.EngineException;
import org.chancery.features.registers.RegisterDeclaration;
import org.chancery.features.registers.RegisterField;
import org.chancery.features.registers.RegisterService;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ServerWebInputException;

/** Reads registers. The paths below {@code /exports} are the same downloads for the console's sessions. */
@RestController
@AnonymousAllowed
class RegisterController {

    private static final String PUBLIC = "An open register needs no account. One that you may not read is not found.";

    private final RegisterContext context;

    RegisterController(RegisterContext context) {
        this.context = context;
    }

    @Operation(summary = "Lists the registers that the caller may read", description = PUBLIC)
    @GetMapping("/api/registers")
    List<Description> listRegisters(Locale locale) {
        return context.registers().list(reader()).stream()
                .map(register -> Description.of(context.formatter(register, locale)))
                .toList();
    }

    @Operation(summary = "Returns the latest versions of up to 50 entries, including closed ones", description = PUBLIC)
    @GetMapping("/api/registers/{register}/entries")
    Page searchEntries(
            @PathVariable String register,
            @Parameter(description = "An indexed field; by default the key") @RequestParam Optional<String> field,
            @Parameter(description = "The start of its value") @RequestParam(defaultValue = "") String prefix,
            @Parameter(description = "'next' of the previous page") @RequestParam(defaultValue = "") String after) {
        String key = context.registers().get(reader(), register).declaration().key();
        RegisterService.Page page = context.registers().search(reader(), register, field.orElse(key), prefix, after);
        return new Page(page.entries().stream().map(Version::of).toList(), page.next());
    }

    @Operation(summary = "Returns the version that applied on a day, as recorded by a moment", description = PUBLIC)
    @GetMapping("/api/registers/{register}/entry")
    Entry findEntry(
            @PathVariable String register,
            @RequestParam String key,
            @Parameter(description = "By default today", example = "2026-11-30") @RequestParam Optional<String> validOn,
            @Parameter(description = "By default now", example = "2026-11-30T08:00:00Z") @RequestParam
                    Optional<String> recordedBy) {
        requireKey(register, key);
        RegisterService.Entry entry = context.registers()
                .find(reader(), register, key, parse(validOn, LocalDate::parse), parse(recordedBy, Instant::parse))
                .orElseThrow(() -> new EngineException.NotFound("entry", key));
        return new Entry(Version.of(entry), context.registers().isHeld(reader(), register, key));
    }

    @Operation(summary = "Returns the version that applies today, for a personal key that must not appear in a URL")
    @PermitAll
    @PostMapping("/api/registers/{register}/find")
    Entry findPersonalEntry(@PathVariable String register, @RequestBody Lookup lookup) {
        requireKey(register, Objects.requireNonNullElse(lookup.key(), ""));
        String reference = context.registers().locate(reader(), register, lookup.key());
        return findEntry(register, reference, Optional.empty(), Optional.empty());
    }

    @Operation(summary = "Lists up to 50 versions of an entry, newest first", description = PUBLIC)
    @GetMapping("/api/registers/{register}/history")
    List<Version> listVersions(
            @PathVariable String register,
            @RequestParam String key,
            @Parameter(description = "Returns only lower versions") @RequestParam Optional<Integer> before) {
        requireKey(register, key);
        return context.registers().history(reader(), register, key, before.orElse(Integer.MAX_VALUE)).stream()
                .map(Version::of)
                .toList();
    }

    @Operation(summary = "Proves an entry's latest version, or that there is none", description = PUBLIC)
    @GetMapping({"/api/registers/{register}/extract", "/exports/registers/{register}/extract"})
    ResponseEntity<byte[]> extract(@PathVariable String register, @RequestParam String key) {
        requireKey(register, key);
        return download(register + "-" + key, context.registers().extract(reader(), register, key));
    }

    @Operation(summary = "Proves a case's current status, and so that its receipt is not revoked")
    @PermitAll
    @GetMapping({"/api/registers/cases/{number}/extract", "/exports/registers/cases/{number}/extract"})
    ResponseEntity<byte[]> statusExtract(@PathVariable String number) {
        try {
            return download(number, context.registers().statusExtract(reader(), number));
        } catch (EngineException.NotPermitted hidden) { // do not reveal that it exists
            throw new EngineException.NotFound("case", number);
        }
    }

    private void requireKey(String register, String key) {
        context.registers().get(reader(), register);
        if (!RegisterEntryWriter.isKey(key)) {
            throw new ServerWebInputException("key");
        }
    }

    private static <T> Optional<T> parse(Optional<String> time, Function<String, T> parser) {
        return time.map(text ->
                RegisterEntryWriter.parseTime(text, parser).orElseThrow(() -> new ServerWebInputException("time")));
    }

    private static ResponseEntity<byte[]> download(String name, String extract) {
        return DownloadResponses.text(name.replaceAll("[^A-Za-z0-9._]+", "-") + ".extract", extract);
    }

    record Lookup(String key) {

        /** Spring logs request bodies at the debug level. */
        @Override
        public String toString() {
            return "(personal)";
        }
    }

    record Description(
            String name,
            String title,
            String custodian,
            boolean open,
            String key,
            Set<String> indexes,
            Optional<String> fileHash,
            List<RegisterField> fields) {

        static Description of(RegisterFormatter formatter) {
            RegisterDeclaration declaration = formatter.declaration();
            return new Description(
                    declaration.name(),
                    formatter.title(),
                    declaration.custodian(),
                    declaration.open(),
                    declaration.key(),
                    declaration.indexes(),
                    declaration.fileHash(),
                    formatter.fields());
        }
    }

    /** A {@link RegisterService.Entry} whose values are plain JSON. */
    record Version(
            String key,
            int version,
            LocalDate validFrom,
            boolean closed,
            RegisterService.Change change,
            Instant recordedAt,
            Optional<String> source,
            Map<String, Object> values,
            Set<String> withheld,
            Set<String> erased) {

        static Version of(RegisterService.Entry entry) {
            Map<String, Object> values = new TreeMap<>();
            entry.values().forEach((field, value) -> values.put(field, RegisterField.toJson(value)));
            return new Version(
                    entry.key(),
                    entry.version(),
                    entry.validFrom(),
                    entry.closed(),
                    entry.change(),
                    entry.recordedAt(),
                    entry.source(),
                    values,
                    entry.withheld(),
                    entry.erased());
        }
    }

    /** @param held whether a case holds the entry now */
    record Entry(Version entry, boolean held) {}

    record Page(List<Version> entries, Optional<String> next) {}
}
