/** Decides disclosures, and keeps the access logs and consents. */
package org.chancery.features.access.engine;
