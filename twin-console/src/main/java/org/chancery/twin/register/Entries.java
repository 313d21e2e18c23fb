package org.chancery.twin.register;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.Dispatch.Grant;
import org.chancery.twin.Entity;
import org.chancery.twin.State;
import org.chancery.twin.Terms;

/**
 * The entities that a granted case makes. One that founded a company ({@code companyName}, {@code creditCode}) makes it and
 * its business licence; each number that a case entered in a register is a licence. They have the case's {@code address},
 * for which {@link Sites} has a place.
 */
record Entries(Grant grant) {

    private static final String NAME = "companyName";
    private static final String CODE = "creditCode";
    private static final String SCOPE = "scope";
    private static final String ADDRESS = "address";

    static final Set<String> FACTS = Set.of(NAME, CODE, SCOPE, ADDRESS);

    List<Entity> all() {
        List<Entity> all = new ArrayList<>();
        Optional<String> code = fact(CODE);
        if (code.isPresent() && fact(NAME).isPresent()) {
            all.add(company(code.get()));
            all.add(licence("business", code.get()));
        }
        grant.issued().forEach((register, number) -> all.add(licence(register, number)));
        return all;
    }

    /** Those that it has made and that stand nowhere yet. */
    static Stream<Entity> unplaced(State city) {
        return Stream.of(Terms.COMPANY, Terms.LICENCE)
                .flatMap(type -> city.ofType(type).stream())
                .filter(it -> it.value(Terms.CREDIT_CODE)
                        .or(() -> it.value(Terms.REGISTER))
                        .isPresent())
                .filter(it -> Stream.of(Terms.LOCATION, Terms.IN_BUILDING, Terms.ON_PARCEL)
                        .noneMatch(it.attributes()::containsKey));
    }

    private Entity company(String code) {
        String name = fact(NAME).orElseThrow();
        Entity company = addressed(Entity.of(Terms.COMPANY, encoded(code)))
                .called(name, name)
                .having(Terms.CREDIT_CODE, code);
        return fact(SCOPE)
                .map(scope -> company.having(Terms.BUSINESS_SCOPE, scope))
                .orElse(company);
    }

    /** The case's number is no part of it: whoever sees the city does not see every case. */
    private Entity licence(String register, String number) {
        Entity licence = addressed(Entity.of(Terms.LICENCE, encoded(register) + ":" + encoded(number)))
                .called(number, number)
                .having(Terms.REGISTER, register)
                .having(Terms.GRANTED_UNDER, grant.service())
                .having(Terms.ISSUED_AT, grant.at().toString());
        return fact(CODE)
                .map(code -> licence.linking(Terms.HOLDER, List.of(Terms.id(Terms.COMPANY, encoded(code)))))
                .orElse(licence);
    }

    private Entity addressed(Entity entity) {
        return fact(ADDRESS)
                .map(address -> entity.having(Terms.STREET_ADDRESS, address))
                .orElse(entity);
    }

    private Optional<String> fact(String name) {
        return Optional.ofNullable(grant.facts().get(name));
    }

    private static String encoded(String name) {
        return URLEncoder.encode(name, StandardCharsets.UTF_8);
    }
}
