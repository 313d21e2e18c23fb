import { injectGlobalWebcomponentCss } from 'Frontend/generated/jar-resources/theme-util.js';

import '@vaadin/login/src/vaadin-login-form.js';
import '@vaadin/app-layout/src/vaadin-app-layout.js';
import '@vaadin/app-layout/src/vaadin-drawer-toggle.js';
import '@vaadin/button/src/vaadin-button.js';
import '@vaadin/tooltip/src/vaadin-tooltip.js';
import 'Frontend/generated/jar-resources/disableOnClickFunctions.js';
import '@vaadin/common-frontend/ConnectionIndicator.js';
import 'Frontend/libraries/libraries.js';
import 'Frontend/form/chancery-form.js';
import 'Frontend/form/typed-input.js';
import 'Frontend/diagram/chancery-diagram.js';
import '@vaadin/text-field/src/vaadin-text-field.js';

const loadOnDemand = (key) => {
  const pending = [];
  if (key === '826fcaa2345a0a5cf2abadb90e45152ec92a8243c9cbdb28335bd64a0ab2b685') {
    pending.push(import('./chunks/chunk-31e6679e97cc0e74835c1051e446df9d0410550a63bdb98022fac0f0f06657d5.js'));
  }
  if (key === '8874fe6a37b18b436d9c27e1396a22092a7c545de9cd4e7f6cd9404d8df2ac8b') {
    pending.push(import('./chunks/chunk-93da4be0af3d5465ee7771080b6b726cd3318bcb87f548991ff7474c43899918.js'));
  }
  if (key === 'dc419fc81b76ad2123c57af1f25c48d0ea5341bd21e6fe9271b793a541b34b7c') {
    pending.push(import('./chunks/chunk-31e6679e97cc0e74835c1051e446df9d0410550a63bdb98022fac0f0f06657d5.js'));
  }
  if (key === '49620c1a919803deb23494047e521946e3a1c4bac3619f1cca0943a5a58c007f') {
    pending.push(import('./chunks/chunk-0f18606ed03904c3438dfa286705ab29430e7985e7a6f58f1e31c71003e4175d.js'));
  }
  if (key === '9d1f2598924d88e3af543d05a4e747b5953752328daa67a2e70ce5b395636386') {
    pending.push(import('./chunks/chunk-ab00376a4940207f159c25fe44c1541b27df1d5a6d2a6a76d74d9cec9bbd32af.js'));
  }
  if (key === 'd970b20c53b21d8c1d2302e3b56fe0554f79a47d0aa3f28b885dfecb92a146cf') {
    pending.push(import('./chunks/chunk-0f18606ed03904c3438dfa286705ab29430e7985e7a6f58f1e31c71003e4175d.js'));
  }
  if (key === 'a39b11aaafbf93e2e3aaac65e15da25d3bdd0f32d17d3c585337b9ff23085d5a') {
    pending.push(import('./chunks/chunk-617cea43cb008d49a630bdad9728c51629c8ff7edc11e3893ea986fcf1e21dab.js'));
  }
  if (key === '9cbcacbb145012d966300bbc5702465bf425232b3317044039bc8c992322a593') {
    pending.push(import('./chunks/chunk-8f656aef127acada289e1301d439030c2dd0d07bd16bbdffb0d564baf3740994.js'));
  }
  if (key === '81a7dd7166c9ba6e212396fdbe6483a61f408a665601c0928a2a78a74d0551f5') {
    pending.push(import('./chunks/chunk-31e6679e97cc0e74835c1051e446df9d0410550a63bdb98022fac0f0f06657d5.js'));
  }
  if (key === 'e1810d220ee965a8fc6891e3447c8049ee667c8dc6728d34fd7559dd2180113a') {
    pending.push(import('./chunks/chunk-31e6679e97cc0e74835c1051e446df9d0410550a63bdb98022fac0f0f06657d5.js'));
  }
  if (key === 'fe4149a862f403b57934779ed5dc42407a6c0cab59ed82da087f10a24060f577') {
    pending.push(import('./chunks/chunk-0f18606ed03904c3438dfa286705ab29430e7985e7a6f58f1e31c71003e4175d.js'));
  }
  if (key === '53ce361221b95c40f9a54b93d0ac4165a72dfdfdb3258dbf1016467ea931f628') {
    pending.push(import('./chunks/chunk-0f18606ed03904c3438dfa286705ab29430e7985e7a6f58f1e31c71003e4175d.js'));
  }
  if (key === 'd0cba4e8a60859839f98e21e0c18e0df4ff1bb34c213378d0e36e4a3252adbd6') {
    pending.push(import('./chunks/chunk-0f18606ed03904c3438dfa286705ab29430e7985e7a6f58f1e31c71003e4175d.js'));
  }
  if (key === '09ea4c6e63701b44ac17b8c6bc7fc9b8743fbc3708845fd99bc432f961bf7dd3') {
    pending.push(import('./chunks/chunk-a391fd6c82b22ed5f57991efb4236da6fdc19064c526f243dca16c18e3d3524c.js'));
  }
  if (key === '995cf752fc321a9cb4d82efef11743b73d1a87d3b4bd11997089faff2ab65056') {
    pending.push(import('./chunks/chunk-8d1f6d525e264b66139dca3c0286e9ae7c313d1cbd074d57c7627792f2875b92.js'));
  }
  if (key === 'ddca54b3be8d2c0c0b8f44ba0d5ee8864960c0911d83378e877d20103b97c9e5') {
    pending.push(import('./chunks/chunk-50ce416bfd452878a81824546f952962f1213792c6c696fe4527917c46b485c1.js'));
  }
  if (key === '9cc261c179a451b87476c6c4fd4260afe0769c1088375842dafb8211949818d1') {
    pending.push(import('./chunks/chunk-8d1f6d525e264b66139dca3c0286e9ae7c313d1cbd074d57c7627792f2875b92.js'));
  }
  if (key === 'c1f2b51d0c54d53036e44ccbf6778f6da67e1ce2fc17ffd57e2b4b86fa977e0c') {
    pending.push(import('./chunks/chunk-ab00376a4940207f159c25fe44c1541b27df1d5a6d2a6a76d74d9cec9bbd32af.js'));
  }
  if (key === 'b30dd7e6bbb1c35069fd4e425a5869ee39c7a550818dca7e501f68bfca6afd76') {
    pending.push(import('./chunks/chunk-0f18606ed03904c3438dfa286705ab29430e7985e7a6f58f1e31c71003e4175d.js'));
  }
  if (key === 'f852b66bd277ed5c68f0a5f7351eb9b116b3a5c80445f5bf577a6e7b8be45436') {
    pending.push(import('./chunks/chunk-8f656aef127acada289e1301d439030c2dd0d07bd16bbdffb0d564baf3740994.js'));
  }
  if (key === 'a0245b97288c784c136c8a4e108a5b3a80f738f5c412affd46c909315dd6ecc5') {
    pending.push(import('./chunks/chunk-50ce416bfd452878a81824546f952962f1213792c6c696fe4527917c46b485c1.js'));
  }
  if (key === '19cd7df1afc238033feb9513e6edbe74f13801036b5dd5eaa0e50c1320e7e3de') {
    pending.push(import('./chunks/chunk-087c12e0a649ddc7f6f09c6a26f7e580dda0d03f3b594356bb4e1e6fff066c11.js'));
  }
  return Promise.all(pending);
}
window.Vaadin = window.Vaadin || {};
window.Vaadin.Flow = window.Vaadin.Flow || {};
window.Vaadin.Flow.loadOnDemand = loadOnDemand;
window.Vaadin.Flow.resetFocus = () => {
 let ae=document.activeElement;
 while(ae&&ae.shadowRoot) ae = ae.shadowRoot.activeElement;
 return !ae || ae.blur() || ae.focus() || true;
}