/** The on-call rota, and the delivery of alerts by e-mail and webhook. */
package org.chancery.features.city.console.oncall;
