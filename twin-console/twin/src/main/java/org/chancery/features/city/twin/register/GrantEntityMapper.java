package org.chancery.features.city.twin.register;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.features.city.api.CityCaseService.Grant;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityState;
import org.chancery.features.city.twin.CityVocabulary;

/**
 * Maps each register number that a granted case issued to a licence, except the business licences that
 * {@link CompanyImporter} shows. A licence carries the case's {@code address}, and its holder is the company with the
 * case's {@code creditCode}.
 */
record GrantEntityMapper(Grant grant) {

    private static final String CODE = "creditCode";
    private static final String ADDRESS = "address";

    static final Set<String> FACTS = Set.of(CODE, ADDRESS);

    List<CityEntity> toEntities() {
        return grant.issued().entrySet().stream()
                .filter(issued -> !issued.getKey().equals(CompanyImporter.LICENCE_REGISTER))
                .map(issued -> grantedLicence(issued.getKey(), issued.getValue()))
                .toList();
    }

    /** Finds the imported entities that have no location yet. */
    static Stream<CityEntity> findUnlocated(CityState city) {
        return Stream.of(CityVocabulary.COMPANY, CityVocabulary.LICENCE, CityVocabulary.PARCEL)
                .flatMap(type -> city.ofType(type).stream())
                .filter(it -> it.value(CityVocabulary.CREDIT_CODE)
                        .or(() -> it.value(CityVocabulary.REGISTER))
                        .isPresent())
                .filter(it -> Stream.of(CityVocabulary.LOCATION, CityVocabulary.IN_BUILDING, CityVocabulary.ON_PARCEL)
                        .noneMatch(it.attributes()::containsKey));
    }

    static CityEntity company(String creditCode) {
        return CityEntity.of(CityVocabulary.COMPANY, urlEncode(creditCode));
    }

    static CityEntity licence(String register, String key) {
        return CityEntity.of(CityVocabulary.LICENCE, urlEncode(register) + ":" + urlEncode(key))
                .withProperty(CityVocabulary.REGISTER, register);
    }

    /** Creates a licence without the case number, since access to the city does not imply access to every case. */
    private CityEntity grantedLicence(String register, String number) {
        CityEntity licence = withAddress(licence(register, number))
                .withName(number, number)
                .withProperty(CityVocabulary.GRANTED_UNDER, grant.service())
                .withProperty(CityVocabulary.ISSUED_AT, grant.at().toString());
        return fact(CODE)
                .map(code -> licence.withRelationship(
                        CityVocabulary.HOLDER, List.of(company(code).id())))
                .orElse(licence);
    }

    private CityEntity withAddress(CityEntity entity) {
        return fact(ADDRESS)
                .map(address -> entity.withProperty(CityVocabulary.STREET_ADDRESS, address))
                .orElse(entity);
    }

    private Optional<String> fact(String name) {
        return Optional.ofNullable(grant.facts().get(name));
    }

    private static String urlEncode(String name) {
        return URLEncoder.encode(name, StandardCharsets.UTF_8);
    }
}
