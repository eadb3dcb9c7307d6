import DefaultTheme from "vitepress/theme-without-fonts";
import { miniSearch } from "../../src/search.js";
import "./style.css";

export default {
  extends: DefaultTheme,
  enhanceApp({ siteData }) {
    siteData.value.themeConfig.search.options.miniSearch = miniSearch;
  },
};
