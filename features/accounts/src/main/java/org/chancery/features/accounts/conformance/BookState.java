package org.chancery.features.accounts.conformance;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Currency;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.engine.spi.conformance.ModuleChecker;
import tools.jackson.databind.JsonNode;

/** What a witness knows about books. It caches the store, and all values that it returns may be changed in place. */
final class BookState {

    private static final int MAX_CACHED = 20_000;

    /** A book's rules, and the number and closing balance of its latest statement. */
    static final class Rules {
        public JsonNode declaration;
        public List<String> processes;
        public long statements;
        public long closing;

        /** Returns a missing node for an undeclared or built-in account. */
        JsonNode type(String account) {
            return declaration.path("accounts").path(account.split(":")[0]);
        }

        String overdraft(String account) {
            return type(account).isObject() ? JsonCodec.textOr(type(account).path("overdraft"), "refuse") : "allow";
        }

        boolean lists(String rule, String value) {
            return declaration
                    .path(rule)
                    .valueStream()
                    .anyMatch(item -> item.asString("").equals(value));
        }

        BigDecimal toMinorUnits(BigDecimal amount) {
            return amount.movePointRight(Math.max(
                    0,
                    Currency.getInstance(declaration.path("currency").asString(""))
                            .getDefaultFractionDigits()));
        }
    }

    /** An account with a limit. Money that this witness could not confirm is doubtful, and is spent last. */
    static final class Balance {
        public long available;
        public boolean frozen;
        public long doubtful;
    }

    /**
     * What a step has done or asked for.
     *
     * @param state {@code reserved}, {@code posted} or {@code received}; for a request, its step's instance
     * @param party the commitment to the payer of what was received; for a request, its step's name
     */
    record Item(String state, String book, String from, String to, long amount, String party) {}

    /** An open case: its items by step, its open requests by reference, and the books that it has used. */
    static final class CaseItems {
        public TreeMap<String, Item> steps = new TreeMap<>();
        public TreeMap<String, Item> requests = new TreeMap<>();
        public TreeSet<String> books = new TreeSet<>();

        /** Whether it has a finding. All that it then credits is doubtful. */
        public boolean suspect;

        /** Whether it has taken doubtful money. That makes it suspect, and its orders unchecked. */
        public boolean tookDoubtful;
    }

    private final ModuleChecker.Store store;
    private final Map<String, Optional<Object>> cache = new HashMap<>();

    BookState(ModuleChecker.Store store) {
        this.store = store;
    }

    Optional<Rules> findRules(String book) {
        return find("book " + book, Rules.class);
    }

    Rules declare(String book) {
        return findOrCreate("book " + book, Rules.class, Rules::new);
    }

    /** @param caseName tells apart the accounts that each case has of its own */
    Balance balance(String book, String account, String caseName) {
        Rules rules = findRules(book).orElseThrow();
        String key = "account " + book + " " + account
                + (rules.type(account).path("perCase").asBoolean(false) ? " " + caseName : "");
        return rules.overdraft(account).equals("allow")
                ? new Balance()
                : findOrCreate(key, Balance.class, Balance::new);
    }

    Optional<CaseItems> findCase(String caseName) {
        return find("case " + caseName, CaseItems.class);
    }

    CaseItems openCase(String caseName) {
        return findOrCreate("case " + caseName, CaseItems.class, CaseItems::new);
    }

    void removeCase(String caseName) {
        cache.put("case " + caseName, Optional.empty());
    }

    /** Notes the amount of an order or a statement's entry, and returns whether its name was new. */
    boolean putOpen(String book, String name, long amount) {
        boolean known = find("open " + book + " " + name, Long.class).isPresent();
        cache.put("open " + book + " " + name, Optional.of(amount));
        return !known;
    }

    Optional<Long> takeOpen(String book, String name) {
        Optional<Long> amount = find("open " + book + " " + name, Long.class);
        cache.put("open " + book + " " + name, Optional.empty());
        return amount;
    }

    private <T> T findOrCreate(String key, Class<T> type, Supplier<T> factory) {
        T value = find(key, type).orElseGet(factory);
        cache.put(key, Optional.of(value));
        return value;
    }

    private <T> Optional<T> find(String key, Class<T> type) {
        if (!cache.containsKey(key)) {
            store.get(key)
                    .filter(json -> json.length > 0)
                    .ifPresent(json -> cache.put(
                            key, Optional.of(JsonCodec.read(new String(json, StandardCharsets.UTF_8), type))));
        }
        return cache.getOrDefault(key, Optional.empty()).map(type::cast);
    }

    /** Must be called only between records. */
    void limitMemory() {
        if (cache.size() > MAX_CACHED) {
            save();
        }
    }

    void save() {
        cache.forEach((key, value) -> {
            if (value.isPresent() || store.get(key).isPresent()) {
                store.put(key, value.map(JsonCodec::write).orElse("").getBytes(StandardCharsets.UTF_8));
            }
        });
        cache.clear();
    }
}
